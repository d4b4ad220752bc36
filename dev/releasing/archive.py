"""Archives that are the same for the same content: sorted names, one time, no owner.

A release is one directory of such files, made from a commit; `when` is the time of that commit.
"""

import gzip
import hashlib
import io
import tarfile


def tar(files, when, programs=()):
    """The bytes of a tar with `files`, name -> content. Those named in `programs` may be run."""
    made = io.BytesIO()
    with tarfile.open(fileobj=made, mode="w", format=tarfile.USTAR_FORMAT) as archive:
        for name in files:
            content = files[name]
            entry = tarfile.TarInfo(name)
            entry.size, entry.mode, entry.mtime = len(content), 0o755 if name in programs else 0o644, when
            archive.addfile(entry, io.BytesIO(content))
    return made.getvalue()


def tar_gz(files, when, programs=()):
    return gzip.compress(tar(files, when, programs), mtime=0)


def sha256(content):
    return hashlib.sha256(content).hexdigest()

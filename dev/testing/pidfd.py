"""Descriptors of processes. Portable builds of Python lack os.pidfd_open, so these call the kernel themselves."""

import ctypes
import os

_SEND_SIGNAL, _OPEN = 424, 434  # the same on every architecture
_LIBC = ctypes.CDLL(None, use_errno=True)


def _call(*numbers: int) -> int:
    result = _LIBC.syscall(*map(ctypes.c_long, numbers))
    if result < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result


def open_process(process: int) -> int:
    return _call(_OPEN, process, 0)


def send_signal(descriptor: int, number: int) -> None:
    _call(_SEND_SIGNAL, descriptor, number, 0, 0)

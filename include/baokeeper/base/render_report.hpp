// What the init container of a server's pod tells the operator in its termination message: whether
// the server starts on an empty volume (without that proof the operator never replaces a volume),
// or waits on one until ConfigMap <c>-members names it, and from which configuration it renders (a
// ConfigMap can change, or reach the node late, between the operator's write and the pod's start).
// Written by `baokeeper pod render`. Values only.
#pragma once

#include <string>
#include <string_view>

namespace baokeeper {

struct RenderReport {
  bool data_directory_empty = false;
  bool waits_for_name = false;  // the volume is empty, and nobody said that the server may start so
  std::string config_hash;  // hex SHA-256 of config.hcl before placeholders are filled in; "" = not
                            // told
  bool tells_room = true;   // `baokeeper pod run` of this release tells when the data volume gets
                            // full (base/volume_room.hpp)
  bool watches = true;      // ... and whether its server serves (base/server_report.hpp)

  /// "data-directory=empty config=<hash> volume=told serving=told"; the part that is not known is
  /// left out. "EmptyVolume" of a server that waits for its name.
  std::string text() const;
};

/// Of a message without these words (another program's, an older one's): nothing empty, no hash,
/// nothing told.
RenderReport parse_render_report(std::string_view message);

}  // namespace baokeeper

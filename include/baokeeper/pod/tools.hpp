// `baokeeper pod env|cat|rotate-log`: the few shell tools that people and the operator need in a
// server's container. OpenBao's distroless image has nothing but `bao`. Each function is a whole
// command: it gives the exit code, and says on stderr what went wrong.
#pragma once

#include <string>
#include <sys/types.h>
#include <vector>

namespace baokeeper::pod {

struct EnvOptions {
  std::vector<std::string> variables;  // NAME=VALUE
  std::string from_input;  // this variable gets the first line of stdin: no process list shows it
  std::string output;      // the command's stdout goes to this file; "" = it stays
  std::vector<std::string> command;
};

/// Becomes the command. Returns only on failure: 127 where there is no such program, as env does.
int run_with_environment(const EnvOptions& options);

/// Writes the file's bytes to stdout.
int print_file(const std::string& path);

/// Renames the file to "<path>.1" and sends SIGHUP to `server`, which opens it anew.
int rotate_log(const std::string& path, pid_t server);

}  // namespace baokeeper::pod

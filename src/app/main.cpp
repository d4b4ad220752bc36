// baokeeper: one binary, several faces.
#include "commands/command_line.hpp"

#include "baokeeper/base/manual.hpp"

int main(int argc, char** argv) {
  baokeeper::publish_manual_at(BAOKEEPER_MANUAL);
  return baokeeper::app::run_command(argc, argv);
}

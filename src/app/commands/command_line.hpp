// The program's command line. Apart from main(), which then compiles in no time.
#pragma once

namespace baokeeper::app {

/// Does what the arguments ask for, and gives the exit status.
int run_command(int argc, char** argv);

}  // namespace baokeeper::app

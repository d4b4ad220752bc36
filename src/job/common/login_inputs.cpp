#include "baokeeper/job/login_inputs.hpp"

#include "input_text.hpp"

namespace baokeeper::job {

Result<LoginInputs> read_login(const LoginFlags& flags) {
  const bool by_role = !flags.role.empty();
  if (by_role && flags.mount.empty()) {
    return bad_input("--mount is missing");
  }
  auto secret = by_role ? text_of(flags.token_file, "--token-file")
                        : text_of(flags.bao_token_file, "--bao-token-file");
  RETURN_IF_ERROR(secret);
  return LoginInputs{flags.mount, flags.role, Sensitive<std::string>(std::move(secret).value())};
}

}  // namespace baokeeper::job

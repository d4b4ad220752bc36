// A snapshot on its way from a server into an object store: every byte passes the container check,
// and the last word, after which the store may make the object visible, is given only when the
// check found it right and its owner has no doubt either. Lifetime: clock and what the last word
// refers to outlive it. Reactor thread only.
#pragma once

#include "../common/trouble.hpp"
#include "check_beside.hpp"

#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/stream.hpp"
#include "baokeeper/objectstore/store.hpp"

#include <functional>
#include <memory>
#include <optional>

namespace baokeeper::job {

class CheckedStream final : public objectstore::Content {
 public:
  /// Asked once, when the container is right. Nothing: no doubt.
  using LastWord = std::function<async::Task<std::optional<Trouble>>()>;

  CheckedStream(async::Clock& clock, std::unique_ptr<bao::Stream> stream, LastWord last_word)
      : clock_(clock), stream_(std::move(stream)), last_word_(std::move(last_word)) {}

  async::Task<Result<std::string>> next() override;
  std::string sha256() const override;

  /// The doubt for which next() gave an error.
  const std::optional<Trouble>& trouble() const { return trouble_; }
  /// From here on the object may be visible.
  bool released() const { return released_; }
  /// REQUIRES: the last word is asked, or released()
  const snapshot::Facts& facts() const { return check_.facts(); }

 private:
  Error refuse(Trouble trouble);

  async::Clock& clock_;
  std::unique_ptr<bao::Stream> stream_;
  LastWord last_word_;
  CheckBeside check_;
  std::optional<Trouble> trouble_;
  bool released_ = false;
};

}  // namespace baokeeper::job

#include "timeline.hpp"

namespace baokeeper::plugin {
namespace {

constexpr std::string_view kHead = R"html(<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'">
<style>
body{font:15px/1.45 system-ui,sans-serif;margin:1.5rem auto;max-width:75rem;padding:0 1rem;color:#1c2128;background:#fff}
pre{background:#f3f5f7;padding:1rem;overflow:auto;font-size:13px}
table{border-collapse:collapse;width:100%}
td,th{text-align:left;vertical-align:top;padding:.3rem .8rem .3rem 0;border-bottom:1px solid #dde2e7}
td:first-child{white-space:nowrap;font-variant-numeric:tabular-nums}
.warning td{background:#fff1e0}
input{font:inherit;padding:.3rem;width:20rem;max-width:100%}
@media (prefers-color-scheme:dark){body{color:#dce3ea;background:#15191e}pre{background:#20262d}td,th{border-color:#343c46}.warning td{background:#46331a}}
</style>
)html";

constexpr std::string_view kTail = R"html(</tbody></table>
<script>
const find=document.getElementById('find'),only=document.getElementById('only');
function show(){const word=find.value.toLowerCase();for(const row of document.querySelectorAll('tbody tr'))
row.hidden=(only.checked&&row.className!=='warning')||!row.textContent.toLowerCase().includes(word)}
find.oninput=only.onchange=show;
</script></body></html>
)html";

std::string escaped(std::string_view text) {
  std::string safe;
  for (const char letter : text) {
    switch (letter) {
      case '&':
        safe += "&amp;";
        break;
      case '<':
        safe += "&lt;";
        break;
      case '>':
        safe += "&gt;";
        break;
      case '"':
        safe += "&quot;";
        break;
      default:
        safe += letter;
    }
  }
  return safe;
}

}  // namespace

std::string timeline_page(std::string_view title,
                          std::string_view status,
                          const std::vector<Moment>& moments) {
  std::string page(kHead);
  page += "<title>" + escaped(title) + "</title></head><body>\n<h1>" + escaped(title) +
          "</h1>\n<pre>" + escaped(status) +
          "</pre>\n<h2>What happened</h2>\n"
          "<p><input id=\"find\" placeholder=\"Find\" aria-label=\"Find\"> <label><input "
          "id=\"only\" type=\"checkbox\" "
          "style=\"width:auto\"> only warnings</label></p>\n"
          "<table><thead><tr><th>Time "
          "(UTC)</th><th>From</th><th>About</th><th>Reason</th><th>What</th></tr></thead><tbody>\n";
  for (const auto& moment : moments) {
    page += moment.warning ? "<tr class=\"warning\">" : "<tr>";
    for (const auto& cell : {moment.at, moment.source, moment.about, moment.reason, moment.words}) {
      page += "<td>" + escaped(cell) + "</td>";
    }
    page += "</tr>\n";
  }
  page += kTail;
  return page;
}

}  // namespace baokeeper::plugin

// The readers of import: YAML, HCL and templates, also with input that is meant to hurt.
#include "import/readers/hcl_reader.hpp"
#include "import/readers/template.hpp"

#include <gtest/gtest.h>

namespace import_readers_test {

using namespace baokeeper;
using namespace baokeeper::plugin::chart;

template <class Value>
std::string as_json(const Result<Value>& read) {
  return read ? json::serialize(*read) : read.error().message;
}
std::string yaml(std::string_view text) { return as_json(read_yaml(text)); }
std::string hcl(std::string_view text) { return as_json(read_hcl(text)); }

std::string render(std::string_view text) {
  const TemplateScope scope{
      json::parse(R"({"Values":{"n":2,"m":{"a":"x"}},"Release":{"Name":"r"}})"),
      Object{{"fullname", "r-bao"}}};
  const auto made = render_template(text, scope);
  return !made ? made.error().message : made->text + (made->guessed ? " (guessed)" : "");
}

std::string times(std::string_view text, int count) {
  std::string all;
  for (int i = 0; i < count; ++i) {
    all += text;
  }
  return all;
}

TEST(ImportYaml, ReadsScalarsAsHelmDoes) {
  EXPECT_EQ(yaml("[yes, Off, ~, 0440, 0x10, -3, 2.10, '1', !!str 2, a b, http://a:1]"),
            R"([[true,false,null,288,16,-3,"2.10","1","2","a b","http://a:1"]])");
  EXPECT_EQ(yaml("a: 'it''s'\nb: \"\\u00e9\\n\n  x\"\nc: one # two\n"),
            R"([{"a":"it's","b":"é\n x","c":"one"}])");
  EXPECT_EQ(yaml("a: one\n  two\na2: 1\na2: 2"), R"([{"a":"one two","a2":2}])");
}

TEST(ImportYaml, ReadsBlocksOfText) {
  EXPECT_EQ(yaml("a: |\n  x\n   # y\n\nb: >-\n  x\n  y\n\n  z\nc: |+\n  x\n\nd: |2\n    x\n"),
            R"([{"a":"x\n # y\n","b":"x y\nz","c":"x\n\n","d":"  x\n"}])");
}

TEST(ImportYaml, ReadsListsDocumentsAndWindowsLines) {
  EXPECT_EQ(
      yaml("\xEF\xBB\xBF---\r\na:\r\n- b: 1\r\n  c:\r\n- - 2\r\nd: |\r\n  x\r\n---\r\ne: {}\r\n"),
      R"([{"a":[{"b":1,"c":null},[2]],"d":"x\n"},{"e":{}}])");
}

TEST(ImportYaml, OwnKeysWinOverMergedOnes) {
  EXPECT_EQ(yaml("a: &x\n  p: 1\n  q: 1\nb:\n  p: 2\n  <<: [*x]\nc: *x"),
            R"([{"a":{"p":1,"q":1},"b":{"p":2,"q":1},"c":{"p":1,"q":1}}])");
}

TEST(ImportYaml, KeepsPlaceholdersAsText) {
  EXPECT_EQ(yaml("a: {{ .x | default \"a: b\" }}\nb: [${A}, x.${B:=c}]"),
            R"([{"a":"{{ .x | default \"a: b\" }}","b":["${A}","x.${B:=c}"]}])");
  EXPECT_TRUE(yaml("a: 1\n{{- if .x }}\nb: 2").starts_with("line 2 belongs to a template"));
}

TEST(ImportYaml, NamesTheLineOfAMistake) {
  EXPECT_TRUE(yaml("a: 1\n  b: 2").starts_with("line 2 is not valid YAML"));
  EXPECT_EQ(yaml("a: 1\nb: \"x\n"), "line 2 opens a quote that is never closed");
  EXPECT_EQ(yaml("a: *b"), "line 1 has an alias without an anchor");
  EXPECT_FALSE(read_yaml("a: [1, 2"));
}

TEST(ImportYaml, RefusesWhatWouldFillStackOrMemory) {
  EXPECT_EQ(yaml(times("[", 100000)), "line 1 is nested too deeply");
  EXPECT_EQ(yaml(times("- ", 100000)), "line 1 is nested too deeply");
  std::string wide = "a: &a [x]\n" + times("a: &a [*a, *a, *a, *a, *a, *a, *a, *a]\n", 30);
  EXPECT_TRUE(yaml(wide).ends_with("has aliases that grow too large"));
  EXPECT_TRUE(yaml("a: &a [x]\n" + times("a: &a [*a]\n", 1000)).ends_with("grow too large"));
}

TEST(ImportHcl, ReadsBlocksListsAndComments) {
  EXPECT_EQ(
      hcl("# a\nui = true // b\n/* c */ l \"tcp\" { a = 1, }\nl tcp { b = [\"x\",\n] }\n"
          "o = { \"k\" = \"${f(\"x\")}\" }\np = <<-EOT\n  }\n  EOT\n"),
      R"json({"ui":true,"l":{"tcp":[{"a":1},{"b":["x"]}]},"o":{"k":"${f(\"x\")}"},"p":"  }\n"})json");
  EXPECT_EQ(hcl(R"({"ui": true})"), R"({"ui":true})");
}

TEST(ImportHcl, NotesPlaceholdersThatStandForSettings) {
  EXPECT_EQ(hcl("%{ for a in b }\nx = ${y}\n%{ endfor }\n${z}"),
            R"json({"x":"${y}","(placeholder)":true})json");
}

TEST(ImportHcl, NamesTheLineOfAMistake) {
  EXPECT_EQ(hcl("a = 1\nb {\n"), "line 2 opens a block that is never closed");
  EXPECT_EQ(hcl("a = \"x\nb = 1"), "line 1 opens a quote that is never closed");
  EXPECT_EQ(hcl("a = [1,"), "line 1 is not valid HCL");
  EXPECT_EQ(hcl(times("a {", 100000)), "line 1 is nested too deeply");
}

TEST(ImportTemplate, EvaluatesWhatPeopleWrite) {
  EXPECT_EQ(render("a {{- /* b */ -}} {{ template \"vault.fullname\" . }}"), "ar-bao");
  EXPECT_EQ(
      render("{{ range $i, $e := until (int .Values.n) }}{{ $.Release.Name }}-{{ $e }} {{ end }}"),
      "r-0 r-1 ");
  EXPECT_EQ(render("{{ if .Values.no }}a{{ else if eq .Values.n 2 }}b{{ else }}c{{ end }}"), "b");
  EXPECT_EQ(render("{{ with .Values.m }}{{ .a | quote }}{{ end }}"), "\"x\"");
  EXPECT_EQ(render("{{ $x := .Values.no | default \"d\" }}{{ printf \"%s-%d\" $x 1 }}"), "d-1");
  EXPECT_EQ(render(R"({{"{{.DN}}"}} {{ `{{a}}` }}{{/* it's }} "so */}})"), "{{.DN}} {{a}}");
}

TEST(ImportTemplate, SaysWhatItCannotKnow) {
  EXPECT_EQ(render("{{ lookup \"v1\" }} {{ env \"A\" | quote }} {{ .Values.no }}"),
            "FILL_IN \"FILL_IN\" FILL_IN");
  EXPECT_EQ(render("{{ if .Capabilities.X }}a{{ else }}b{{ end }}"), "a (guessed)");
}

TEST(ImportTemplate, RefusesWhatIsBrokenOrEndless) {
  EXPECT_EQ(render("{{ if 1 }}"), "an if, a with or a range has no end");
  EXPECT_EQ(render("{{ end }}"), "an else or an end belongs to nothing");
  EXPECT_EQ(render(times("{{ range until 999 }}", 4) + times("{{ end }}", 4)),
            "its loops grow too large");
  EXPECT_TRUE(render("{{ " + times("(", 100000) + " }}").ends_with("nested too deeply"));
}

}  // namespace import_readers_test

// The table of commands. Each takes -n, --context and the other flags of kubectl besides its own.
#include "../command_line.hpp"
#include "../run.hpp"

namespace baokeeper::plugin {
namespace {

constexpr Flag kWait{"wait", "", "stay until it has ended; the exit code says how"};
constexpr Flag kTimeout{"timeout", "DURATION", "give up waiting after this time (default 30m)"};
constexpr Flag kForce{"force", "", "edit the cluster although Git or a release owns it"};
constexpr Flag kYes{"yes", "", "do not ask", 'y'};

}  // namespace

const std::vector<Command>& commands() {
  static const std::vector<Command> table = {
      {"status",
       run_status,
       kAllNamespaces | kOnlyJson,
       "[NAME]",
       "how clusters stand, and what to do next",
       "Without NAME: one line for each cluster. With NAME: its problems, the worst first, its "
       "servers, "
       "what goes on, backups, certificate, and what you should do.",
       "status vault",
       {{"watch", "", "show it again when something changes, until Ctrl-C", 'w'},
        {"wait", "", "stay until nothing goes on; the exit code says how it ended"},
        kTimeout,
        {"output", "json", "for scripts", 'o'}}},
      {"doctor",
       run_doctor,
       kAllNamespaces,
       "[NAME]",
       "look for what is broken, from the operator to the backups",
       "Each finding says what to do. The exit code is 1 when something is broken.",
       "doctor",
       {}},
      {"explain",
       run_explain,
       kOffline,
       "[REASON or PAGE]",
       "what a reason means and what to do, or a page of the manual",
       "It needs no Kubernetes and no network. REASON is a word such as QuorumLost from a "
       "condition, an Event or status. PAGE is a page such as operations/backup, with #SECTION "
       "if you want only that. Without either, it lists the pages.",
       "explain QuorumLost",
       {}},
      {"upgrade",
       run_upgrade,
       kUsual,
       "NAME VERSION, or: upgrade retry|promote|rollback|ack NAME",
       "bring a cluster to another version of OpenBao",
       "The operator checks first, and changes nothing where a check fails. While it goes on, or "
       "after it stopped:\n"
       "retry     try again\n"
       "promote   let the new servers of a blue-green upgrade take over\n"
       "rollback  go back, while that is possible\n"
       "ack       let the operator go on after it stopped for safety; shows the steps that come "
       "first",
       "upgrade vault 2.7.2 --dry-run",
       {{"dry-run", "", "let the operator make its checks, and change nothing"},
        {"image", "IMAGE", "the image of that version, where spec.image is set"},
        {"rehearse", "", "upgrade a copy of the data first; with --dry-run, only the copy"},
        {"nonce", "NONCE", "for ack: the word that status.breakGlass gives"},
        kWait,
        kTimeout,
        kForce},
       2,
       2},
      {"backup",
       run_backup,
       kUsual,
       "NAME",
       "take a backup now",
       "It goes to the object store of spec.backup and is checked on its way.",
       "backup vault --wait",
       {kWait, kTimeout},
       1},
      {"restore",
       run_restore,
       kUsual,
       "NAME",
       "bring back all data of a cluster, or one secret, from a snapshot",
       "Says what will be overwritten, and asks. Without --key or --at it takes the newest good "
       "backup. "
       "With --path it puts back one KV secret or a subtree and leaves the rest as it is. That "
       "needs BAO_TOKEN in your "
       "environment, and gives only what this token may read and write today. BAO_NAMESPACE is "
       "used too.",
       "restore vault --path secret/shop/db --at 2027-01-15T03:00:00Z",
       {{"key", "KEY", "the snapshot's key in the object store of spec.backup"},
        {"at", "TIME", "the newest snapshot up to this time, or so long ago, such as 36h"},
        {"path", "PATH", "only this KV secret, or all below it"},
        {"print", "", "with --path: print the old values as JSON, and write nothing"},
        {"kms-cidrs", "NETWORKS", "with --path: where the copy finds its KMS, with commas between"},
        {"accept-risk", "", "with --path: do not prove that the copy is isolated"},
        {"role", "ROLE", "the JWT role that the restore signs in with"},
        {"token-secret", "SECRET", "a Secret with a token to sign in with, under the key token"},
        kYes,
        kWait,
        kTimeout},
       1},
      {"recover",
       run_recover,
       kUsual,
       "NAME",
       "go on from a surviving volume when the quorum is lost",
       "Reads every volume, proposes the one with the newest data, says from when writes may be "
       "lost, and asks for a nonce. Then new servers start on a copy of it; no old volume is "
       "changed. On a standby whose primary is gone, this is the promotion.",
       "recover vault",
       {{"from", "POD", "the server whose volume to go on from (default: the proposed one)"},
        {"nonce", "NONCE", "approve without being asked: the word that the survey shows"},
        {"again", "", "read the volumes again although a recovery is under way"},
        {"cancel", "", "end the recovery, as long as no new server has started"},
        kTimeout},
       1},
      {"switch-over",
       run_switch_over,
       kUsual,
       "NAME",
       "make a standby the primary, without loss",
       "NAME is the standby. Both sites have to run; the old primary becomes the standby.",
       "switch-over vault-dr",
       {kTimeout},
       1},
      {"rejoin",
       run_rejoin,
       kUsual,
       "NAME",
       "make an old primary the standby of the promoted site",
       "Its servers stop, their volumes are kept aside, and new ones get the peer's data.",
       "rejoin vault",
       {kYes, kTimeout},
       1},
      {"backups",
       run_backups,
       kUsual,
       "NAME",
       "list the snapshots in the object store",
       "A Job reads the store of spec.backup, so you need no credentials for it. While the cluster "
       "waits for the data of spec.restoreFrom, it lists the former cluster's snapshots.",
       "backups vault",
       {{"former", "", "those of the cluster that spec.restoreFrom names"},
        {"own", "", "its own, also while it waits for data"},
        {"output", "json", "for scripts", 'o'},
        {"timeout", "DURATION", "give up waiting after this time (default 3m)"}},
       1},
      {"recovery-kit",
       run_recovery_kit,
       kUsual,
       "NAME",
       "write what brings the cluster back from its bucket",
       "The file has the seal key, the credentials and the cluster's manifest with "
       "spec.restoreFrom. Its first lines say what to do with it. It is as secret as the "
       "data, and only you can read it.",
       "recovery-kit vault",
       {{"output", "FILE", "a new file (default NAME-recovery-kit-TIME.yaml)", 'o'},
        {"name", "NAME", "of the cluster that the kit creates (default: the same)"}},
       1},
      {"report",
       run_report,
       kUsual,
       "NAME",
       "one file about an incident, without secrets",
       "It holds the cluster's objects, Events, logs and status. Secrets are named and their "
       "values "
       "left out. Read it before you give it away all the same.",
       "report vault",
       {{"html", "", "one page with a timeline instead of an archive"},
        {"output", "FILE", "where it goes (default NAME-report-TIME.tar.gz)", 'o'}},
       1},
      {"pause",
       run_pause,
       kUsual,
       "NAME",
       "keep the operator's hands off a cluster",
       "Servers go on running. Nothing is repaired, restarted or backed up until you resume.",
       "pause vault",
       {kForce},
       1},
      {"resume",
       run_resume,
       kUsual,
       "NAME",
       "let the operator go on",
       "",
       "resume vault",
       {kForce},
       1},
      {"restart",
       run_restart,
       kUsual,
       "NAME",
       "restart the servers one by one",
       "Each one waits until the others follow the leader, so that clients keep being served.",
       "restart vault --wait",
       {kWait, kTimeout, kForce},
       1},
      {"replace",
       run_replace,
       kUsual,
       "NAME [SERVER]",
       "give the servers new volumes while they serve",
       "This wins back space, and moves servers off a node or out of a zone. New servers get all "
       "data before the old ones go. With SERVER, only that pod gets a new volume. For another "
       "size or class, edit spec.storage instead.",
       "replace vault --wait",
       {{"cancel", "", "take the request back, and roll back what it has begun"},
        {"delete-pvc", "", "with SERVER: do not retain its old PersistentVolume"},
        kWait,
        kTimeout,
        kForce},
       1,
       2},
      {"exec",
       run_exec,
       kTakesRest,
       "NAME -- bao ...",
       "run bao at the server that leads",
       "BAO_ADDR and BAO_CACERT are set there. BAO_TOKEN of your own environment goes with it, "
       "unseen by the API server's log.",
       "exec vault -- bao operator raft list-peers",
       {},
       1},
      {"leases",
       run_leases,
       kOnlyJson,
       "NAME",
       "show who holds the leases, and how to slow or revoke them",
       "It counts the leases of each path in all namespaces, names the holders of a sample of the "
       "tokens, and prints commands. It changes nothing. It reads with BAO_TOKEN of your "
       "environment, or else with the root token in Secret NAME-root-token.",
       "leases vault",
       {{"output", "json", "for scripts", 'o'}},
       1},
      {"create-login",
       run_create_login,
       kUsual,
       "NAME",
       "give the operator and its Jobs logins of their own",
       "Then spec.backup needs no token, and the root token may be revoked. The operator uses the "
       "root token that it keeps, or the one in BAO_TOKEN of your environment: that goes into a "
       "Secret, which is deleted afterwards. Run it again to bring policies and roles up to date.",
       "create-login vault",
       {kTimeout},
       1},
      {"generate-root",
       run_generate_root,
       kUsual,
       "NAME",
       "make a root token from the recovery key, when nobody can log in",
       "It needs a listener with allowGenerateRoot in spec.configuration.extraListeners. It takes "
       "the key from Secret NAME-root-token, or asks for its shares, and prints only the token.",
       "generate-root vault",
       {{"shares", "", "do not use the Secret: read the shares from standard input, one a line"}},
       1},
      {"access",
       run_access,
       kUsual,
       "test NAME [PATH]",
       "log in as the application of an OpenBaoAccess, and try its paths",
       "It gets a token of the ServiceAccount with your rights, logs in, reads, and revokes its "
       "OpenBao token. It shows no secret and writes none. PATH is below the namespace's prefix; "
       "without it, all paths of spec.read and spec.write are tried. The requests come from a "
       "short-lived pod beside the application, so you need rights only in that namespace. Where "
       "that pod cannot run, they come from the leader's pod.",
       "access test shop db -n shop",
       {{"image",
         "IMAGE",
         "of that pod, with bao and sh (default: the servers', or OpenBao's own)"},
        {"at-server", "", "start no pod, and ask in the leader's pod; the network is not tested"},
        {"timeout", "DURATION", "give up waiting for the pod after this time (default 2m)"}},
       2,
       3},
      {"export",
       run_export,
       kPrintsData,
       "NAME",
       "print policies, mounts and roles as an OpenBaoConfiguration",
       "It reads them with BAO_TOKEN of your environment, which should be an administrator's. "
       "Applying the manifest changes nothing in this cluster. It has no secrets and no keys: "
       "comments name what is left out, and how to add it. The exit code is 1 when something could "
       "not be read, or the manifest is too large.",
       "export vault",
       {{"bao-namespace",
         "PATH",
         "the namespace of OpenBao (default: BAO_NAMESPACE, or the root)"}},
       1},
      {"takeover",
       run_takeover,
       kOnlyJson,
       "[-o json]",
       "see what becomes of clusters that the Go operator looks after",
       "Looks at its clusters, Helm values, roles and admission policies, and changes nothing. "
       "Ends "
       "with what to install. The exit code is 1 when a cluster waits or is refused.",
       "takeover",
       {{"output", "json", "for scripts", 'o'}},
       0,
       0},
      {"import",
       run_import,
       kPrintsData,
       "RELEASE, or: import -f FILE",
       "print the OpenBaoCluster for a release of the OpenBao or Vault chart",
       "It reads the values with the HCL in them, and changes nothing. The manifest goes to "
       "standard output, with spec.moveFrom if the release runs. Standard error names each value "
       "that was not carried over, every assumption, and the Secrets to create. With both RELEASE "
       "and -f it takes these values and the pods of that release. The exit code is 1 when the "
       "manifest cannot be applied as it is.",
       "import openbao -n openbao --into vault",
       {{"filename",
         "FILE",
         "values, a HelmRelease or an Application; - is standard input; repeatable",
         'f'},
        {"name", "NAME", "of the new cluster (default: the release's full name and -cluster)"},
        {"into", "NAMESPACE", "of the new cluster (default: that of the release)"}}},
      {"move",
       run_move,
       kUsual,
       "RELEASE, or: move --address URL --name NAME",
       "switch from a release of the OpenBao or Vault chart, or from a Vault elsewhere",
       "It imports the release, checks everything, asks for a token and the unseal keys, makes the "
       "new cluster, moves the data, and leads the release's Services to it, so that clients "
       "keep their address. At the end it writes the manifests to commit and a list of what is "
       "left to do into the directory NAME-manifests. It asks before each step "
       "that cannot be taken back. After an interruption, run it again. The token may be in "
       "BAO_TOKEN or VAULT_TOKEN. The old volumes stay as they are.",
       "move vault -n vault --check",
       {{"check", "", "only check; it makes nothing but one pod, and deletes that again"},
        {"back", "", "take the move back, and serve from the old servers"},
        {"name", "NAME", "of the new cluster (default: the release's full name and -cluster)"},
        {"into", "NAMESPACE", "of the new cluster (default: that of the release)"},
        {"manifest", "FILE", "your own OpenBaoCluster, in place of the imported one"},
        {"filename", "FILE", "the release's values, where Helm has no record; repeatable", 'f'},
        {"address", "URLS", "of each server of a Vault that is no release here, with commas"},
        {"ca-file", "FILE", "the CA of the old servers' certificates, if import finds none"},
        {"server-name", "NAME", "that those certificates have, if import finds none"},
        {"to", "VERSION", "of OpenBao, for a Vault (default: 2.6.2)"},
        {"kms-cidrs", "CIDRS", "where the rehearsal of a Vault reaches its KMS, with commas"},
        {"skip", "NAMES", "findings that you accept, as the check names them, with commas"},
        {"image", "IMAGE", "of the operator, if you may not read its Deployment"},
        {"timeout", "TIME", "for each wait (default: 30m)"},
        {"yes", "", "answer every question with yes"}}},
      {"convert",
       run_convert,
       kPrintsData,
       "NAME",
       "print a cluster for the API's other group",
       "openbao.org becomes kubebao.org, and the other way round. Created there, the cluster goes "
       "on "
       "with its servers and data. Nothing is changed by printing it; the page on the installation "
       "has the steps around it.",
       "convert vault --api-group openbao.org",
       {},
       1,
       1},
      {"completion",
       run_completion,
       kOffline,
       "bash | zsh | fish",
       "let the shell complete commands and names of clusters",
       "The first lines of what it prints say where it goes.",
       "completion bash",
       {},
       1},
  };
  return table;
}

const Command* find_command(std::string_view name) {
  for (const auto& command : commands()) {
    if (command.name == name) {
      return &command;
    }
  }
  return nullptr;
}

}  // namespace baokeeper::plugin

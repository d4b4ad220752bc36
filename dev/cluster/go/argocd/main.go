// The programs of Argo CD that sync an Application, without its web server. The first argument says which one.
package main

import (
	"os"

	"github.com/alicebob/miniredis/v2"
	controller "github.com/argoproj/argo-cd/v3/cmd/argocd-application-controller/commands"
	repositories "github.com/argoproj/argo-cd/v3/cmd/argocd-repo-server/commands"
	"github.com/spf13/cobra"
)

// In place of Redis, as `argocd --core` has it.
func cache() *cobra.Command {
	return &cobra.Command{Use: "cache ADDRESS", Args: cobra.ExactArgs(1), RunE: func(_ *cobra.Command, words []string) error {
		if err := miniredis.NewMiniRedis().StartAddr(words[0]); err != nil {
			return err
		}
		select {}
	}}
}

func main() {
	programs := map[string]func() *cobra.Command{
		"application-controller": controller.NewCommand,
		"repo-server":            repositories.NewCommand,
		"cache":                  cache,
	}
	if len(os.Args) < 2 || programs[os.Args[1]] == nil {
		os.Stderr.WriteString("usage: argocd application-controller|repo-server|cache\n")
		os.Exit(2)
	}
	command := programs[os.Args[1]]()
	command.SetArgs(os.Args[2:])
	if command.Execute() != nil {
		os.Exit(1)
	}
}

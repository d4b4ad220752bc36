# Plugins and how the servers load them.

Plugin:
  description: One plugin.
  type: object
  required: [name, type]
  properties:
    type:
      description: 'Kind of plugin: secret, auth, database or kms.'
      type: string
      minLength: 1
      maxLength: 64
    name:
      description: Name under which mounts use the plugin, for example vault-plugin-secrets-example.
      type: string
      minLength: 1
      maxLength: 253
    image:
      description: >-
        OCI image that holds the binary, for example registry.example.com/plugin; version is its tag. From
        OpenBao 2.7 on it may have a tag and a digest of its own. If both are set, command is ignored.
      type: string
      maxLength: 1024
    command:
      description: >-
        File of a binary that is already in the plugin directory of the image, for example
        openbao-plugin-secrets-example.
      type: string
      maxLength: 4096
    version:
      description: >-
        Version of the plugin, for example v1.2.0; several can be declared side by side. Needed before
        OpenBao 2.7, and for an image without a tag.
      type: string
      minLength: 1
      maxLength: 128
    binaryName:
      description: >-
        File name of the binary in the image, for example openbao-plugin-secrets-example; needed before
        OpenBao 2.7.
      type: string
      minLength: 1
      maxLength: 253
    sha256sum:
      description: >-
        SHA-256 of the binary as 64 hexadecimal digits, for example
        0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef; needed before OpenBao 2.7, and
        to download an image without a digest.
      type: string
      pattern: ^[0-9a-fA-F]{64}$
      minLength: 64
      maxLength: 64
    args:
      description: >-
        Arguments of the plugin process; of no effect for a plugin that is registered by hand.
      type: array
      items:
        description: One argument.
        type: string
    env:
      description: >-
        Environment of the plugin process as KEY=value; of no effect for a plugin that is registered by
        hand.
      type: array
      items:
        description: One KEY=value.
        type: string

PluginLoader:
  description: How the server loads plugins; the plugins themselves are in spec.plugins.
  type: object
  properties:
    autoDownload:
      description: >-
        true (the default) downloads the images of spec.plugins at start, false lets the nodes pull
        them; from OpenBao 2.5.0 on.
      type: boolean
    autoRegister:
      description: >-
        true makes each new leader register spec.plugins in the catalog, as OpenBao 2.7 does by
        default; from OpenBao 2.5.0 on.
      type: boolean
    directory:
      description: >-
        Directory in which the servers look for plugins, for example /opt/plugins of your image or /mnt/NAME of a
        volume; absent means /openbao/plugins.
      type: string
      maxLength: 1024
    downloadBehavior:
      description: >-
        What a failed download means: fail stops the start, continue goes on; standard and direct
        are older values. From OpenBao 2.5.0 on.
      type: string
      enum: [standard, direct, fail, continue]
    filePermissions:
      description: Octal mode that plugin files must have, for example "0755".
      type: string
    fileUID:
      description: >-
        User id that must own the plugin files, for example 100; absent leaves the default of OpenBao.
      type: integer
      format: int64

/**
 * Adds a made-up Proxmox VE 9.9 to the tables that docs/code/features.md lists, by editing their source as Node loads
 * it. `vitest.config.ts` imports this file before the tests of one project.
 */
import { registerHooks } from 'node:module';

const EDITS = {
  'src/simulator/scenarios/releases.ts': [
    ['const RELEASES = [', "$&'9.9', "],
    [/const QDEVICE_VERSIONS.* = \{/, "$& '9.9': '3.9.9-1',"],
  ],
  'src/simulator/boot.ts': [[/const ZFS_VERSIONS.* = \{/, "$& '9.9': '2.4',"]],
  // It has no ZFS tools, so that work which is moved to it ends differently.
  'src/simulator/os/pve-releases.ts': [
    [
      /$/,
      `const { 'zfsutils-linux': _, ...packages } = pveReleases['9.2'].packages;
      pveReleases['9.9'] = { ...pveReleases['9.2'], packages, pveVersion: '9.9.1/0123456789abcdef' };`,
    ],
  ],
};

registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context);
    const [, edits] = Object.entries(EDITS).find(([file]) => url.endsWith(file)) ?? [];
    if (!edits) return loaded;
    let source = Buffer.from(loaded.source).toString();
    for (const [pattern, replacement] of edits) source = source.replace(pattern, replacement);
    return { ...loaded, source };
  },
});

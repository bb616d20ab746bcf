/**
 * Reports missing external test data, which may not be copied into this repository. An environment variable names the
 * folder or file of each set.
 */
import { existsSync } from 'node:fs';

const DATA_SETS = {
  HA_RECORDINGS: 'the test cases of pve-ha-manager',
  PASTE_SAMPLES: 'the published samples for "My cluster"',
  PVE_CLI_SCHEMA: "the comparison with the synopses of Proxmox VE's tools",
} as const;

/** Returns a notice for each data set that is missing, and whose tests are therefore skipped. */
export function skippedDataNotices(env: Readonly<NodeJS.ProcessEnv> = process.env): string[] {
  return Object.entries(DATA_SETS).flatMap(([variable, name]) => {
    const path = env[variable];
    if (path && existsSync(path)) return [];
    const cause = path ? `names '${path}', which does not exist` : 'is not set';
    return `Skipped: ${name}, because ${variable} ${cause}. See "Outside data" in CONTRIBUTING.md.`;
  });
}

/** The keys of corosync.conf: which values the parser rejects, and which settings are not simulated. */

import type { ConfigSection } from './config-text.ts';

interface Setting {
  readonly path: string;
  readonly value: string;
  readonly line?: number;
}

/** All settings under their cmap names, such as `nodelist.node.0.name`. */
function settingsIn({ values, sections }: ConfigSection, prefix = ''): Setting[] {
  return [
    ...values.map(({ key, ...rest }) => ({ path: prefix + key, ...rest })),
    ...sections.flatMap((child, index) =>
      settingsIn(child, `${prefix}${child.name}.${child.name === 'node' ? `${index}.` : ''}`),
    ),
  ];
}

const INTEGERS: readonly (readonly [RegExp, number])[] = [
  [
    /\.(linknumber|knet_link_priority|two_node|wait_for_all|auto_tie_breaker|last_man_standing|allow_downscale)$/,
    255,
  ],
  [/\.mcastport$/, 65_535],
  [
    /\.(nodeid|(quorum_|expected_)?votes|last_man_standing_window|(sync_)?timeout)$|^totem\.(version|token(_coefficient|_warning|_retransmit\w*)?|consensus|join|hold|merge|netmtu)$/,
    2 ** 32 - 1,
  ],
  [/^totem\.config_version$/, Number.MAX_SAFE_INTEGER],
];

const CHOICES: readonly (readonly [string, RegExp, string])[] = [
  ['totem.ip_version', /^ipv(4|6|4-6|6-4)$/, 'Invalid ip_version type'],
  [
    'totem.crypto_cipher',
    /^(none|aes(128|192|256))$/,
    'Invalid cipher type. Should be none, aes256, aes192 or aes128',
  ],
  [
    'totem.crypto_hash',
    /^(none|md5|sha(1|256|384|512))$/,
    'Invalid hash type. Should be none, md5, sha1, sha256, sha384 or sha512',
  ],
];

/** Returns `LINE: message` for the first value that corosync's parser rejects, if any. */
export function findValueError(root: ConfigSection): string | undefined {
  for (const { path, value, line } of settingsIn(root)) {
    const [, max] = INTEGERS.find(([keys]) => keys.test(path)) ?? [];
    if (max !== undefined && !(/^\d+$/.test(value) && Number(value) <= max))
      return `${line}: Value of key "${path}" is expected to be integer in range (0..${max}), but "${value}" was given`;
    const choice = CHOICES.find(([key, allowed]) => key === path && !allowed.test(value));
    if (choice) return `${line}: ${choice[2]}`;
  }
  return undefined;
}

/** `key: value` lines that take effect, or that change nothing the simulator shows. */
const SIMULATED = [
  /^nodelist\.node\.\d+\.(name|nodeid|quorum_votes|ring\d_addr):/,
  /^totem\.(version|cluster_name|config_version|secauth|crypto_\w+|keyfile|ip_version|token(_coefficient|_warning)?|consensus):/,
  /^totem\.(transport: knet|link_mode: passive|interface\.((link|ring)number:|knet_link_priority:|knet_transport: udp))/,
  /^quorum\.(provider|expected_votes|two_node|wait_for_all|last_man_standing(_window)?|auto_tie_breaker(_node)?):/,
  /^quorum\.device\.(model: net|votes:|net\.((host|port|tls|(keep_active_partition_)?tie_breaker):|algorithm: (ffsplit|lms)$))/,
  /^logging\.(debug: off|to_syslog: yes|to_(logfile|stderr): no|timestamp:)/,
];

/** Lists the settings that the simulator does not model, for a "not simulated" notice. */
export function ignoredCorosyncSettings(root: ConfigSection): string[] {
  const lines = settingsIn(root).map(({ path, value }) => `${path}: ${value}`);
  const ignored = lines.filter((line) => !SIMULATED.some((known) => known.test(line)));
  if (!lines.some((line) => line.startsWith('quorum.provider:')))
    ignored.push('running without quorum.provider');
  return ignored.map((line) => `corosync.conf: ${line}`);
}

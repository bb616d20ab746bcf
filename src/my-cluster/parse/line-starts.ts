/** Tells the start of a line of the supported outputs from the rest of a wrapped one. */
import { KNOWN_KEY } from './section.ts';

const anyOf = (...patterns: RegExp[]) => new RegExp(`^(?:${patterns.map(({ source }) => source).join('|')})`);

const PROMPT = anyOf(/(?:\(\w+\) )?\[?[\w.-]+@[\w.-]+[: ]\S*? ?[#$%]/, /==== \w/, /==> \//);
const GREP_MATCH = /^(?:\S*\/)?\d{3,9}\.conf:/;

const OUTPUT = anyOf(
  /#(?:[ \w]|$)|(?:={2,}|-{3,}|#{2,}) \S/,
  // Settings, and the lines of `ceph status`.
  /[a-z][\w.-]*:(?: |$)|(?:scsi|virtio|sata|ide|mp|net)\d+\b/,
  /task status:|\d+(?:\.\d+%)? +(?:(?:active|undersized|stale|unknown|down|peering|incomplete)\b(?! +\d)|pgs |osds: )/,
  /[a-z_]+ \{$|[[\]{}],?$|"\w+": /,
  /(?:[a-z]+[_ ])+(?:network|addr|host) ?=|[a-z]+(?:_[a-z]+)+ = |\[(?:global|client|mon|mds|mgr|osd)\b/,
  // Pools.
  /NAME +(?:STATE|SIZE)\b|(?:logs|cache|spares|special|dedup)$/,
  /[^\s%]{2,} +[A-Z]{6,9}(?: +[\d.]+[KMG]?){3}/,
  /[a-z/][\w./:-]*(?: +(?:-|[\d.,]+[BKMGTPE])){3} +[-\d]/,
  // Tables of members, guests, memory and OSDs.
  /Nodeid +Votes|0x[\da-f]{8} +\d/,
  /VMID +(?:NAME|Status)|\d{3,9} +(?:[a-zA-Z]\S* +)?(?:running|stopped|paused|unknown)\b/,
  /total +used/,
  /-\d+ +[\d.]+ +[a-z-]|\d+ +(?:[a-z]+ +)?\d+\.\d+ +osd\.\d/,
  /(?:osd|mon)\.\S+ +(?:\(|up |down )|(?:pg|pool) \S+ (?:is|has) |TOTAL +\d|MIN\/MAX|\d+ +\S+ +[\d.]+[kMGT] /,
  /[┌├╞└│]|\+[-=]{3}|\| \S|- [\w.-]+:(?: |$)|\S+ +sync +[a-z]+|\d+ +[MX] +\d/,
  // Everything else begins at the margin.
  /\/etc\/pve\/\S|\d{3,9}\.conf:|\[\{"|\[[\w:-]+\]$|-{17,}$|---$/,
  /(?:Cluster|Quorum|Votequorum|Membership) information/,
  /[A-Z][a-z]+(?: [A-Za-z]+)?:(?: |$)/,
  /Local node ID|LINK(?: ID|:) |(?:(?:in)?active|failed)$/,
  /quorum (?:OK|No q)|(?:master|lrm|fencing) \S+ \(|service \w+:/,
  /JobID +[ET]|\d{3,9}-\d+ +(?:Yes|No|local\/)/,
  /Name +Type +St|[a-zA-Z][\w.-]* +[a-z]+ +(?:active|inactive|disabled) +\d/,
  /ID +(?:CLASS|WEIGHT|HOST)|pool \d+ '|HEALTH_|\[(?:WRN|ERR)\]/,
  /(?:auto|allow-\w+|iface|source(?:-directory)?) \S|\d+: \S+ <[A-Z]/,
  /pve-manager\/|no pools available|(?:[\d*][\w*/,-]* +){2}(?:[\w*/,-]+ +){3}root /,
);

/** An indented setting or message, whose words are not spaced out like the cells of a table. */
const INDENTED = anyOf(
  / {2,}[a-z][\w-]*(?: \S+)+ ?$/,
  / {8}[a-z][\w-]+$/,
  / {4,}(?:addr += |\S+ +(?:AVAIL|INUSE)\b)/,
  / {8}(?: {4})?[^\s,]+(?: [^\s,]+)? [a-z]{2}/,
  / {8}[a-z]+\. {2}[A-Z]/,
  /\t(?!(?:(?:dis)?connected|localhost)$|= )/,
);

export function isPrompt(text: string): boolean {
  return PROMPT.test(text);
}

/** Whether the text, with its indentation, can begin a line. */
export function startsLine(text: string): boolean {
  const content = text.trim();
  const isIndented = /^\s/.test(text);
  // One space is more likely the gap between two words than an indentation.
  if (/^ (?!state: |-?\d+ {2})\S/.test(text)) return false;
  const [key = '', ...values] = content.split(' ');
  if (KNOWN_KEY.test(key) && (isIndented ? !content.includes('  ') : values.length === 1)) return true;
  return PROMPT.test(content) || OUTPUT.test(content) || (isIndented && INDENTED.test(text));
}

/** Whether the line lacks its end, or can only be followed by its like, so that `next` must belong to it. */
export function awaits(line: string, next: string): boolean {
  const content = line.trim();
  if (content.startsWith('[{"')) return !content.endsWith('}]');
  if (PROMPT.test(content)) return /(?: cat| get| \.|[#$])$|^==== (?!.* ====$)/.test(content);
  if (GREP_MATCH.test(content)) return !/^(?:\/etc\/pve\/|#|\d{3,9}\.conf:)/.test(next);
  if (content.startsWith('/etc/pve/nodes/')) return !content.endsWith('.conf');
  if (/^ {4,}[a-z]+:/.test(line) && /^[a-z\d]/.test(next)) return !/^[a-z]+:$/.test(next);
  // The messages of `zpool status` go on with an indentation, or else the next label follows.
  if (/^(?:status|action): [A-Z]/.test(line) && /^[A-Za-z]+ [a-z]/.test(next)) return true;
  // A setting is not at the margin if the line above it has kept its tab.
  if (line.startsWith('\t') && /^[a-z]+ \S+$/.test(next) && KNOWN_KEY.test(next.split(' ')[0] ?? ''))
    return true;
  // A row of `pvesr status` whose failure count and state are still to come.
  if (/^\d{3,9}-\d+ +(?:Yes|No) .* \d+\.\d+$/.test(content)) return /^\s*\d+ /.test(next);
  if (content.startsWith('Flags:')) return /^[a-z]+ [A-Z]/.test(next);
  if (/^total +used/.test(content)) return !/^Mem:/.test(next);
  if (/^\s{4,}[\w./-]+ *$/.test(line)) return !startsLine(`  ${content}`) && /^\S/.test(next);
  return content === 'Node ID:' || content.lastIndexOf('(') > content.lastIndexOf(')');
}

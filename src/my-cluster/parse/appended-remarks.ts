/**
 * Finds a remark that someone has typed at the end of a line. It would otherwise become part of the last value, or
 * make the whole line unreadable, and a setting that is lost counts as its default.
 */

const anyOf = (...patterns: RegExp[]) =>
  new RegExp(`^(${patterns.map(({ source }) => source).join('|')}) (.+)$`);

/** Matches a remark that an arrow or `//` sets off from the output before it. */
const MARKED = /(?<=\S)(?: ?(?:<-|←)| (?:<<|<=+ (?!\d)|\/\/ |-{2,}> ))(?!.*["}]$).*/;

/** Lines that end with a single value. */
const COMPLETE = anyOf(
  /(?:\S+\.conf:)?(?:(?:scsi|virtio|sata|ide|efidisk|tpmstate|mp|hostpci|usb|dev|net)\d+|rootfs|hookscript): \S*[:=/]\S*/,
  /(?:\S+\.conf:)?(?:lock|machine|hostname|name|cores|sockets|memory|onboot|template): \S+/,
  /(?:\S+\.conf:)?\[(?!WRN\]|ERR\])[\w.:-]+\]/,
  /iface \S+ inet6? [a-z]+/,
  /-\d+ [\d.]+ (?:host|root|rack|room|datacenter|chassis) \S+/,
  /(?:cluster|services|data|io|config):|[a-z_]+ \{(?! ?\w+ ?[:{]| ?\})|[[{]|[\]}],?(?! ?\})|"\w+": (?:"[^"]*"|-?\d+|\[),?/,
  /(?:public|cluster)[_ ](?:network|addr) = [^\s,;]+/,
);
const INDENTED_SETTING = anyOf(
  /(?:pool|server|portal|base|vgname|fs-name|target|source|state|group|affinity|node|storage|remove_job) [^\s,]+/,
  /(?:shared|disable|restricted|strict|enabled|all|(?:no)?failback|max_relocate)(?: (?:\d+|yes|no|on|off|true|false)|(?! (?:\d+|yes|no|on|off|true|false)$))/,
  /(?:gateway|address|netmask|vlan[-_](?:id|raw[-_]device)|bond[-_](?:mode|miimon|master)) \S+/,
);
const HEAD = anyOf(
  /(?:dir|lvm|lvmthin|zfspool|zfs|btrfs|nfs|cifs|pbs|rbd|cephfs|iscsi|local|vm|ct|group|vzdump|\w+-affinity|pool): [\w.-]+/,
);
/** Lists, and other lines of any length, in which only punctuation can show where a remark begins. */
const LIST =
  /^((?:auto|nodes|content|resources|vmid|exclude|schedule|monhost|path|bridge[-_](?:ports|vids)|bond[-_]slaves|mon_host) .*?[\w\]*])[ ]((?:[([?!„“]|"\p{L}+"$|- |\.{3}|…|\p{L}+:(?: |$)).*)$/u;
/** Numbered ports, followed by several words. */
const PORTS =
  /^((?:auto|bridge[-_]ports|bond[-_]slaves)(?: [a-z][\w.-]*\d[\w.-]*)+) (?!regex |glob )([^\s\d]+ .+)$/;
const PROMPT = /^([\w.-]+@[\w.-]+:\S*[#$] [^()[\]?!]*[\w/]) (\([^()]*\)|\[[^[\]]*\]|[?!]+|- \p{L}.*)$/u;
const HEADING = /^(logs|cache|spares|special|dedup) (?!- -|[A-Z]{5}|[\d.,]+[KMGT] )(.+)$/;

interface Place {
  readonly isIndented: boolean;
  /** The next line is a setting, or the state of a pool. */
  readonly isAboveSetting: boolean;
}

/** Returns the text without its remark. `isGuessed`: no sign set the remark off, so it may have been output. */
export function withoutRemark(
  line: string,
  { isIndented, isAboveSetting }: Place,
): { readonly text: string; readonly isGuessed: boolean } {
  const text = line.replace(MARKED, '');
  const [, output, remark = ''] =
    COMPLETE.exec(text) ??
    (isIndented ? (INDENTED_SETTING.exec(text) ?? HEADING.exec(text)) : null) ??
    (isAboveSetting ? HEAD.exec(text) : null) ??
    LIST.exec(text) ??
    PORTS.exec(text) ??
    PROMPT.exec(text) ??
    [];
  // A value may have a space in it, such as the name of an ISO image, but then further options follow.
  // A pool may be named like a setting, such as `storage` or `pool 2`, and then its state or figures follow.
  if (
    output === undefined ||
    /^(?:[A-Z]{6,9} )?(?:[\d.,]+[KMGTP]? ){2}[\d-]/.test(remark) ||
    /^\S*\w=|^[^#]*(?:,[\w-]+=|[{}]|":)/.test(remark)
  )
    return { text, isGuessed: false };
  return { text: output, isGuessed: !remark.startsWith('#') };
}

/** Splits pasted text into lines and removes what terminals, forums and mail programs add. */

export interface Line {
  /** The line number, counted from 1 as in the user's editor. */
  readonly number: number;
  readonly indent: number;
  /** The line's content, trimmed and with runs of spaces collapsed. */
  readonly text: string;
  /** The command, if the line is a prompt, or a heading that names a command or file. */
  readonly command?: string;
  readonly host?: string;
  /** Whether the command has no prompt sign before it. */
  readonly isBare?: boolean;
  /** Whether this is the first line after the start or the end of a code block. */
  readonly isAfterFence?: boolean;
  /** Whether a stray line before this one was taken out. */
  readonly isAfterStray?: boolean;
  /** The complete line, present only if `text` was truncated. */
  readonly whole?: string;
}

/** Matches a marker for omitted lines, such as `...` or `[snip]`. */
export const ELLIPSIS = /^[[(<]?(?:\.{3}|…|snip)/;

/** The length at which lines are truncated, to bound the time that any regular expression takes. */
const LINE_LENGTH_MAX = 600;
/**
 * Matches a list of guests or nodes, which is not truncated: it can be longer, and is too simple to slow a regular
 * expression down.
 */
const LONG_LIST = /^[\s>]{0,16}(?:resources|vmid|exclude|nodes) [\w:,;.-]{1,20000}$/;
const TAB_WIDTH = 8;

const ESCAPE = String.fromCharCode(27);
const COLOURS = new RegExp(`${ESCAPE}\\[[\\d;?]{0,20}[a-zA-Z]`, 'g');
const INVISIBLE = /[\uFEFF\u200B\u2060]/g;
const SPACES = /[\u00A0\u2002-\u200A\u202F\u3000]|&nbsp;/g;
const MARKUP =
  /\[\/?(?:i?code|quote|b|i|u|color|font|size|spoiler)(?:=[^\]]{0,40})?\]|<\/?(?:pre|code|b|br ?\/?)>|`+|\*\*/gi;
const FENCE = /^\s*(?:(?:`{3,}|~{3,}) ?[\w-]*|(?:Code|Bash):)\s*$/;
const QUOTE = /^ {0,8}(?:> ?)+/;
const PROMPT = /^(?:\(\w+\) )?\[?[\w.-]+ ?@ ?([\w.-]+)(?:[: [][^#$%]{0,120})?\]? ?[#$%](?: ?(.*))?$/;
const BARE_PROMPT =
  /^(?:[\w.-]{0,63}:?~? ?[#$%❯➜] ?)?((?:sudo )?(?:(?:pvecm|pvesr|ha-manager|qm|pct|zpool) [a-z]+(?: [\w.-]+){0,4}|cat \/\S+|pvesh get \/.*|corosync-quorumtool\b.*|hostname|pvereport)(?: [|2].*)?)$/;
/**
 * Matches further commands, including the rest of those in `pvereport`. They are recognised only after a prompt sign.
 */
const OTHER_PROMPT =
  /^(?:[\w.-]{0,63}:?~? ?)?[#$%❯➜] ((?:sudo )?(?:(?:pve(?:version|sh|sm|ceph|subscription)|ceph|lscpu|lspci|lsblk|findmnt|dmidecode|iscsiadm|iptables-save|multipath|proxmox-boot-tool|apt-cache|arcstat|zarcstat|zfs list|rbd ls)(?: .*)?|(?:top|ip|df|ls|free|date|grep|pvs|lvs|vgs)(?: -.*)?))$/;
const REPORT_HEADING = /^==== .* ====$/;
const FILE_HEADING = /^(?:==> |# ?)?(?!\S*\.conf:\S)(\/etc\/pve\/\S+?):?(?: <==)?$/;

function indentOf(text: string): number {
  let column = 0;
  for (const character of text) {
    if (character === ' ') column++;
    else if (character === '\t') column += TAB_WIDTH - (column % TAB_WIDTH);
    else break;
  }
  return column;
}

function commandOf(text: string): Pick<Line, 'command' | 'host' | 'isBare'> | undefined {
  if (REPORT_HEADING.test(text)) return { command: '' };
  const prompt = text.includes('@') ? PROMPT.exec(text) : null;
  if (prompt) return { host: prompt[1]?.split('.')[0], command: prompt[2] ?? '' };
  const other = /[#$%❯➜] /.test(text) ? OTHER_PROMPT.exec(text) : null;
  const command = BARE_PROMPT.exec(text)?.[1] ?? other?.[1] ?? FILE_HEADING.exec(text)?.[1];
  return command === undefined ? undefined : { command, isBare: command === text || undefined };
}

/** Removes the lines of `COLLECT_COMMAND` itself, which a terminal echoes above its output. */
function withoutEcho(lines: Line[]): Line[] {
  let isEcho = false;
  return lines.filter(({ text }) => {
    const wasEcho = isEcho && !REPORT_HEADING.test(text);
    isEcho = (wasEcho || text.endsWith("echo '==== Quorate: start ===='")) && !text.includes("end ====' )");
    return !wasEcho && !isEcho;
  });
}

/** Returns the cleaned, non-empty lines of the pasted text. */
export function splitLines(pasted: string): Line[] {
  const lines: Line[] = [];
  const rawLines = pasted
    .replace(INVISIBLE, '')
    .replace(COLOURS, '')
    .replace(SPACES, ' ')
    .split(/\r{0,2}\n|\r/);
  let isAfterFence = false;
  for (const [index, whole] of rawLines.entries()) {
    const isCut = whole.trimEnd().length > LINE_LENGTH_MAX && !LONG_LIST.test(whole.trimEnd());
    const raw = isCut ? whole.slice(0, LINE_LENGTH_MAX) : whole.trimEnd();
    const isFence = FENCE.test(raw);
    isAfterFence ||= isFence;
    if (raw === '' || isFence) continue;
    const plain = raw.replace(QUOTE, '').replace(MARKUP, '');
    const text = plain.trim().replace(/\s{2,}|\t/g, ' ');
    if (text !== '') {
      const { command, host, isBare } = commandOf(text) ?? {};
      // Every line has every key, because objects of one shape are much faster to read.
      lines.push({
        number: index + 1,
        indent: indentOf(plain),
        text,
        command,
        host,
        isBare,
        isAfterFence: isAfterFence || undefined,
        isAfterStray: undefined,
        whole: isCut ? whole.replace(QUOTE, '').replace(MARKUP, '').trim() : undefined,
      });
      isAfterFence = false;
    }
    isAfterFence ||= /\[\/code\]|<\/pre>/i.test(raw);
  }
  return withoutEcho(lines);
}

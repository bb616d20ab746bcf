/** Splits pasted text into lines and removes what terminals, forums and mail programs add. */
import { withoutRemark } from './appended-remarks.ts';
import { withHeadings } from './headings.ts';
import type { Line } from './line.ts';
import { FENCE, MARGIN, withoutMarkup } from './markup.ts';
import { screenText } from './terminal-log.ts';
import { columnsOf, type Row } from './wrapping.ts';

/** Matches a marker for omitted lines, such as `...` or `[snip]`. */
export const ELLIPSIS = /^[[(<]?(?:\.{3}|…|snip)/;

/** The length at which lines are truncated, to bound the time that any regular expression takes. */
const LINE_LENGTH_MAX = 600;
/**
 * Matches a list of guests or nodes, which is not truncated: it can be longer, and is too simple to slow a regular
 * expression down.
 */
const LONG_LIST = /^\s{0,16}(?:resources|vmid|exclude|nodes) [\w:,;.-]{1,20000}$/;
/** The number of lines from which a blank one after each shows that the text is double-spaced. */
const DOUBLE_SPACED_MIN = 8;

const INVISIBLE = /[\uFEFF\u200B\u2060]/g;
const SPACES = /[\u00A0\u2002-\u200A\u202F\u3000]|&nbsp;/g;
/** Matches the lines that PuTTY and `script` put around a log. */
const LOG_FRAME = /^(?:(?:=~){3,}= PuTTY log |Script (?:started|done)\b|Skript (?:gestartet|beendet)\b)/;
const PROMPT = /^(?:\(\w+\) )?\[?[\w.-]+ ?@ ?([\w.-]+)(?:[: [][^#$%]{0,120})?\]? ?[#$%](?: ?(.*))?$/;
const BARE_PROMPT =
  /^(?:[\w.-]{0,63}:?~? ?[#$%❯➜] ?)?((?:sudo )?(?:(?:pvecm|pvesr|ha-manager|qm|pct|zpool) [a-z]+(?: [\w.-]+){0,4}|cat \/\S+|pvesh get \/.*|corosync-quorumtool\b.*|hostname|pvereport)(?: [|2].*)?)$/;
/**
 * Matches further commands, including the rest of those in `pvereport`. They are recognised only after a prompt sign.
 */
const OTHER_PROMPT =
  /^(?:[\w.-]{0,63}:?~? ?)?[#$%❯➜] ((?:sudo )?(?:(?:pve(?:version|sh|sm|ceph|subscription|node|um)|corosync-[a-z-]+|(?:system|journal|smart|timedate|hostname)ctl|chronyc|ethtool|dmesg|arc_summary|ip (?:a|r|addr|route|link)(?! [^s])|ceph|lscpu|lspci|lsblk|findmnt|dmidecode|iscsiadm|iptables-save|multipath|proxmox-boot-tool|apt-cache|arcstat|zarcstat|zfs list|rbd ls)(?: .*)?|(?:top|ip|ss|ps|ping|df|ls|free|date|grep|pvs|lvs|vgs)(?: -.*)?))$/;
const REPORT_HEADING = /^==== .* ====$/;
const FILE_HEADING = /^(?:==> |# ?)?(?!\S*\.conf:\S)(\/etc\/pve\/\S+?):?(?: <==)?$/;

/** Whether no blank line stands between the two lines. */
export function isAttached(line: Line | undefined, previous: Line | undefined): boolean {
  return line !== undefined && previous !== undefined && line.number <= previous.lastNumber + 1;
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

/** Returns the lines of the pasted text as a screen shows them, without quoting or a common indentation. */
export function splitRows(pasted: string): Row[] {
  // Word processors replace the dash in "old timestamp - dead?" and the quotes around names.
  const typed = pasted.replace(/(?<= )–(?= )/g, '-').replace(/[‘’]/g, "'");
  const lines = screenText(typed.replace(INVISIBLE, '').replace(SPACES, ' ')).split('\n');
  const indents = lines.flatMap((line) => (/\S/.test(line) ? line.search(/[^ ]/) : []));
  const [first = 0] = indents;
  const indent = indents.every((each) => each >= first) ? first : 0;
  return lines.map((line, index) => {
    const margin = MARGIN.exec(line)?.[0].length ?? Math.min(indent, line.length);
    return { number: index + 1, lastNumber: index + 1, margin, text: line.slice(margin) };
  });
}

function isDoubleSpaced(rows: readonly Row[]): boolean {
  const isFilled = (row: Row | undefined) => /\S/.test(row?.text ?? '');
  return (
    !rows.some((row, at) => isFilled(row) && isFilled(rows[at + 1])) &&
    rows.filter(isFilled).length >= DOUBLE_SPACED_MIN
  );
}

/** How far below `pool:` the pool's row in the table can be. */
const STATUS_HEAD_MAX = 40;

/** Whether this is a line such as `pool: my pool`, and the table below confirms that the space is part of the name. */
function namesPoolWithSpace(text: string, rows: readonly Row[], at: number): boolean {
  const name = /^pool: ([\w.:-]+ [\w.: -]+)$/.exec(text)?.[1];
  const isOwnRow = (row: Row): boolean => row.text.slice(0, LINE_LENGTH_MAX).trim().startsWith(`${name} `);
  return name !== undefined && rows.slice(at + 1, at + STATUS_HEAD_MAX).some(isOwnRow);
}

/** Returns the cleaned, non-empty lines. */
export function linesOf(rows: readonly Row[]): Line[] {
  const lines: Line[] = [];
  const spacing = Number(isDoubleSpaced(rows));
  let isAfterFence = false;
  for (const [at, { number, lastNumber, text: whole }] of rows.entries()) {
    const isCut = whole.trimEnd().length > LINE_LENGTH_MAX && !LONG_LIST.test(whole.trimEnd());
    const raw = isCut ? whole.slice(0, LINE_LENGTH_MAX) : whole.trimEnd();
    const isFence = FENCE.test(raw);
    isAfterFence ||= isFence;
    if (raw === '' || isFence || LOG_FRAME.test(raw)) continue;
    const plain = withoutMarkup(raw);
    const indent = columnsOf(plain.slice(0, plain.search(/\S/)));
    const collapsed = plain.trim().replace(/\s{2,}|\t/g, ' ');
    const { text, isGuessed } = withoutRemark(collapsed, {
      isIndented: indent > 0,
      isAboveSetting:
        !namesPoolWithSpace(collapsed, rows, at) &&
        /^\s{1,16}(?!total |gesamt )(?:[a-z][\w-]*(?: |$)|state: )/.test(rows[at + 1 + spacing]?.text ?? ''),
    });
    if (text !== '') {
      const { command, host, isBare } = commandOf(text) ?? {};
      // Every line has every key, because objects of one shape are much faster to read.
      lines.push({
        number,
        lastNumber: lastNumber + spacing,
        indent,
        text,
        command,
        host,
        isBare,
        heading: undefined,
        isBold: raw.startsWith('**') || undefined,
        isAfterFence: isAfterFence || undefined,
        isAfterStray: undefined,
        hadRemark: isGuessed || undefined,
        whole: isCut ? withoutMarkup(whole).trim() : undefined,
      });
      isAfterFence = false;
    }
    isAfterFence ||= /\[\/code\]|<\/pre>/i.test(raw);
  }
  return withHeadings(withoutEcho(lines));
}

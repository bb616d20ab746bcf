/** Writes a log in the format of pve-ha-manager's regression tester: one line per message, in order. */
import type { HaLevel, HaMessages, HaMessageType } from '#simulator/ha/messages.ts';
import { logLine } from '#simulator/ha/texts.ts';

/** The label of each log level: its first four letters, padded to five columns. */
const LEVELS: Readonly<Record<HaLevel, string>> = {
  err: 'err  ',
  warning: 'warn ',
  notice: 'noti ',
  info: 'info ',
  email: 'emai ',
};

function line(level: string, atS: number, source: string, text: string): string {
  return `${level} ${String(atS).padStart(5)} ${source.padStart(12)}: ${text}`;
}

export interface TesterLog {
  readonly lines: readonly string[];
  /** Logs a message of the tester itself. */
  note(atS: number, source: string, text: string): void;
  /** Logs a message of a daemon. */
  report<K extends HaMessageType>(atS: number, source: string, type: K, data: HaMessages[K]): void;
}

export function createLog(): TesterLog {
  const lines: string[] = [];
  return {
    lines,
    note(atS, source, text) {
      lines.push(line(LEVELS.info, atS, source, text));
    },
    report(atS, source, type, data) {
      const { level, text } = logLine(type, data);
      // Upstream prints a line break and a tab in place of this message's level.
      if (type === 'restart-in-maintenance') lines.push('', line('\t   ', atS, source, text));
      else lines.push(line(LEVELS[level], atS, source, text));
    },
  };
}

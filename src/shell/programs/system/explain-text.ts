/**
 * Formats the output of `explain` in the user's language: the story of a fault, that is, the fault and its effects in
 * order.
 */

import { spanText } from '#i18n/duration.ts';
import { clockSpanMs, clockText, dateText, twoDigits, wallTime } from '#simulator/os/wall-clock.ts';
import { obstacleText, type StoryFormatOptions, stepText, waitText } from '#simulator/story/format.ts';
import { linkNetwork } from '#simulator/story/link-network.ts';
import { guestLabel, type Outage, outagesOf } from '#simulator/story/outages.ts';
import type { StoryStep } from '#simulator/story/step.ts';
import type { Story } from '#simulator/story/stories.ts';
import { CLIENT_LOG } from '../../client-log-location.ts';
import { wrap } from '../../manual/page.ts';
import type { Process } from '../../types.ts';
import type { HaError } from './explain-ha-errors.ts';

export const explainTexts = {
  de: {
    nothing: 'Seit dem Start dieser Simulation ist nichts ausgefallen.',
    noSuch: (count: number) => `So viele Ausfälle gab es noch nicht: bisher ${count}.`,
    unknown: (word: string) => `explain: „${word}“ ist weder eine Nummer noch ein Gast. Hilfe: man explain`,
    neverAway: (guest: string) => `${guest} ist seit dem Start dieser Simulation nicht ausgefallen.`,
    inExam:
      `In der Prüfung nicht verfügbar. Messen Sie selbst, auf ${CLIENT_LOG.host}: cat ${CLIENT_LOG.path}\n` +
      'Ausfallzeit: vom Stromausfall (DOWN) bis zur ersten Antwort des Gasts (UP).\n' +
      'Datenverlust: von „data lost since“ bis zum Stromausfall (DOWN).',
    before: 'Frühere Ereignisse:',
    quiet: 'Bisher gibt es keine weiteren Folgen.',
    clients: 'Ausfallzeit der Gäste',
    noOutage: 'Bisher ist dadurch kein Gast ausgefallen.',
    ended: (span: string, from: string, to: string) => `${span}, von ${from} bis ${to}`,
    lasting: (span: string, from: string) => `seit ${from}, bisher ${span}`,
    lost: (span: string, from: string, to: string) => `Datenverlust von ${from} bis ${to} Uhr: ${span}.`,
    haErrors: 'HA-Ressourcen im Zustand „error“',
    haFailed: ({ action, node, problem }: HaError, at: string) =>
      `HA konnte den Gast um ${at} auf ${node} nicht ${action === 'start' ? 'starten' : 'stoppen'}: ${problem}`,
    stillBlocked: (task: string) =>
      `Der Task ${task} hat den Gast gesperrt und läuft noch. Warten Sie, bis er beendet ist.`,
    wasBlocked: (task: string) => `Der Task ${task} hatte den Gast gesperrt. Er ist inzwischen beendet.`,
    fixCause: 'Beheben Sie die Ursache, die diese Meldung nennt.',
    clearError: (sid: string) =>
      `HA versucht es nicht von selbst erneut. Der Befehl ha-manager set ${sid} --state disabled hebt den Fehlerzustand auf und stoppt den Gast, falls er noch läuft. Sobald ha-manager status „disabled“ zeigt, können Sie ihn mit --state started wieder starten.`,
  },
  en: {
    nothing: 'Nothing has failed since this simulation started.',
    noSuch: (count: number) => `No such fault. Faults so far: ${count}.`,
    unknown: (word: string) => `explain: "${word}" is neither a number nor a guest. Help: man explain`,
    neverAway: (guest: string) => `${guest} has not gone down since this simulation started.`,
    inExam:
      `Not available in the exam. Measure it yourself, on ${CLIENT_LOG.host}: cat ${CLIENT_LOG.path}\n` +
      'Downtime: from the power cut (DOWN) to the first response from the guest (UP).\n' +
      'Data loss: from "data lost since" to the power cut (DOWN).',
    before: 'Earlier events:',
    quiet: 'There are no further effects so far.',
    clients: 'Guest downtime',
    noOutage: 'So far, no guest has gone down because of it.',
    ended: (span: string, from: string, to: string) => `${span}, from ${from} to ${to}`,
    lasting: (span: string, from: string) => `since ${from}, ${span} so far`,
    lost: (span: string, from: string, to: string) => `Data written from ${from} to ${to} is lost: ${span}.`,
    haErrors: 'HA resources in the state "error"',
    haFailed: ({ action, node, problem }: HaError, at: string) =>
      `HA could not ${action} the guest on ${node} at ${at}: ${problem}`,
    stillBlocked: (task: string) =>
      `The task ${task} has locked the guest and is still running. Wait until it has ended.`,
    wasBlocked: (task: string) => `The task ${task} had locked the guest. It has ended since.`,
    fixCause: 'Fix the cause that this message names.',
    clearError: (sid: string) =>
      `HA does not try again by itself. The command ha-manager set ${sid} --state disabled clears the error, and stops the guest if it is still running. Once ha-manager status shows "disabled", you can start it again with --state started.`,
  },
} as const;

/** The minimum terminal width at which an entry's text goes beside its label instead of below it. */
const WIDE_COLUMNS = 60;
const LABEL_COLUMNS = 17;
const WIDTH_MAX = 100;

/** Formats stories for one session's language, time zone and terminal width. */
export class StoryFormatter {
  readonly #process: Process;
  readonly #reader: StoryFormatOptions;

  constructor(process: Process) {
    const { ctx, host, session } = process;
    this.#process = process;
    this.#reader = {
      lang: session.readerLang,
      clock: (atMs) => clockText(wallTime(ctx.world, host, atMs)),
      guest: (vmid) => guestLabel(ctx.world, vmid),
      network: (link) => linkNetwork(ctx.world, link),
    };
  }

  /** Formats a label in the left column and its sentences, each starting on a new line. */
  #entry(label: string, ...sentences: readonly string[]): string {
    const isWide = this.#process.columns >= WIDE_COLUMNS;
    const indent = isWide ? LABEL_COLUMNS : 2;
    const width = Math.min(this.#process.columns, WIDTH_MAX);
    const rows = sentences.map((sentence) => wrap(sentence, indent, width)).join('');
    return isWide ? `${label.padEnd(indent)}${rows.slice(indent)}` : `${label}\n${rows}`;
  }

  #step(step: StoryStep, startMs: number): string {
    const clock = this.#reader.clock(step.atMs);
    // Round both times down to seconds, so that the offset matches the displayed clock times.
    const sinceS = Math.floor(step.atMs / 1000) - Math.floor(startMs / 1000);
    const since = `+${Math.floor(sinceS / 60)}:${twoDigits(sinceS % 60)}`;
    const waited = step.waitedFor ? [waitText(step.waitedFor, this.#reader)] : [];
    return this.#entry(`${clock} ${since}`, stepText(step, this.#reader), ...waited);
  }

  #outage({ vmid, name, sinceMs, untilAtMs, obstacle, lost }: Outage): string {
    const { lang, clock, guest } = this.#reader;
    const text = explainTexts[lang];
    const span = spanText(clockSpanMs(sinceMs, untilAtMs ?? this.#process.ctx.nowMs), lang);
    const when =
      untilAtMs === undefined
        ? text.lasting(span, clock(sinceMs))
        : text.ended(span, clock(sinceMs), clock(untilAtMs));
    const why = obstacle === undefined ? [] : [obstacleText(obstacle, this.#reader)];
    const missing = lost
      ? [
          text.lost(
            spanText(clockSpanMs(lost.fromMs, lost.untilMs), lang),
            clock(lost.fromMs),
            clock(lost.untilMs),
          ),
        ]
      : [];
    return this.#entry(guest(vmid), `${name === undefined ? '' : `${name}: `}${when}`, ...why, ...missing);
  }

  /** Formats the resources that HA has given up on, each with the cause and the way out. */
  haErrors(errors: readonly HaError[]): string {
    const { lang, clock, guest } = this.#reader;
    const text = explainTexts[lang];
    const entries = errors.map((error) => {
      const { sid, vmid, atMs, blocker } = error;
      const blocked = blocker?.isRunning ? text.stillBlocked : text.wasBlocked;
      const cause = blocker ? blocked(blocker.type) : text.fixCause;
      return this.#entry(guest(vmid), text.haFailed(error, clock(atMs)), cause, text.clearError(sid));
    });
    return `${text.haErrors}\n${entries.join('')}`;
  }

  /** Formats a story. With `vmid`, lists only that guest's outages. */
  story(story: Story, vmid?: string): string {
    const { ctx, host } = this.#process;
    const { faults, before, steps } = story;
    const text = explainTexts[this.#reader.lang];
    const startMs = faults[0]?.atMs ?? 0;
    const earlier = before.map((step) =>
      this.#entry(this.#reader.clock(step.atMs), stepText(step, this.#reader)),
    );
    const outages = outagesOf(ctx.world, story)
      .filter((outage) => vmid === undefined || outage.vmid === vmid)
      .map((outage) => this.#outage(outage));
    const hasGuests = Object.keys(ctx.world.guests.answering).length > 0;
    return [
      `${dateText(wallTime(ctx.world, host, startMs))}\n`,
      ...(earlier.length > 0 ? [`${text.before}\n`, ...earlier, '\n'] : []),
      ...[...faults, ...steps].map((step) => this.#step(step, startMs)),
      ...(steps.length === 0 ? [`${text.quiet}\n`] : []),
      ...(outages.length > 0 ? [`\n${text.clients}\n`, ...outages] : []),
      ...(outages.length === 0 && hasGuests ? [`\n${text.noOutage}\n`] : []),
    ].join('');
  }
}

/**
 * One session with the SCORM 1.2 run-time API.
 *
 * Moodle marks a value as sent before the request, and afterwards sends only values that have changed. Repeating a
 * refused commit therefore succeeds without sending anything. A refused value counts as saved only once a commit with
 * a different text for it has succeeded.
 */
import { isObject, parseJson } from '../../course/base/json.ts';
import type { LearnerRecord } from '../../course/record/record.ts';
import { summarize } from '../../course/record/summary.ts';
import { type CmiValues, type Course, improvedResultValues } from './result.ts';

export interface ScormApi {
  LMSInitialize(empty: ''): string;
  LMSGetValue(element: string): string;
  LMSSetValue(element: string, value: string): string;
  LMSCommit(empty: ''): string;
  LMSFinish(empty: ''): string;
}

declare global {
  interface Window {
    API?: ScormApi;
  }
}

/** Finds the LMS's SCORM API, which the standard places in a parent frame or in the window that opened this one. */
export function findApi(start: Window): ScormApi | undefined {
  const windows = new Set([start]);
  for (const candidate of windows) {
    windows.add(candidate.parent ?? start).add(candidate.opener ?? start);
    try {
      if (candidate.API) return candidate.API;
    } catch {
      // This window belongs to another origin.
    }
  }
  return undefined;
}

function timespan(ms: number): string {
  const seconds = Math.round(ms / 1000);
  const parts = [Math.min(seconds / 3600, 9999), (seconds / 60) % 60, seconds % 60];
  return parts.map((part) => String(Math.floor(part)).padStart(2, '0')).join(':');
}

/**
 * Calls an API method and returns whether it succeeded. Some systems return booleans instead of strings, and some
 * throw when the network is down.
 */
function succeeds(call: () => string): boolean {
  try {
    return String(call()) === 'true';
  } catch {
    return false;
  }
}

/**
 * Functions that rewrite a value to an equivalent text, so that Moodle sends it again. A status or score has no such
 * equivalent, so a refused one waits for the next launch.
 */
const RESPELL: Readonly<Record<string, (value: string) => string>> = {
  'cmi.suspend_data': (json) => json.replace('{', '{ '),
  'cmi.core.lesson_location': (path) => `./${path}`,
};

/**
 * The property of the API object that stores the refused values. They are kept there because the API's own cache also
 * survives a reload of the launch page.
 */
const REFUSED = Symbol.for('quorate.refused');

/** The elements that we use and that an LMS need not support. Refusing them is not a failed save. */
const OPTIONAL: readonly string[] = ['cmi.core.score.min', 'cmi.core.score.max', 'cmi.core.lesson_mode'];

export class ScormSession {
  readonly #api: ScormApi;
  readonly #course: Course;
  readonly #now: () => number;
  readonly #startedMs: number;
  /** Values that the API has accepted in this session, whether or not they reached the server. */
  readonly #accepted = new Map<string, string>();
  /** Values that were part of a refused commit and have not been sent since. */
  readonly #refused: Map<string, unknown>;
  #isSaved = true;
  /** Whether the exit and session time were accepted. Their refusal must not hold back the result. */
  #isSessionAccepted = true;
  #isFinished = false;

  /** Returns undefined if the LMS refuses the session. */
  static start(api: ScormApi, course: Course, now: () => number): ScormSession | undefined {
    return succeeds(() => api.LMSInitialize('')) ? new ScormSession(api, course, now) : undefined;
  }

  private constructor(api: ScormApi, course: Course, now: () => number) {
    this.#api = api;
    this.#course = course;
    this.#now = now;
    this.#startedMs = now();
    const refused = parseJson(String(Reflect.get(api, REFUSED)));
    this.#refused = new Map(Object.entries(isObject(refused) ? refused : {}));
    // If the API has reverted to the server's value, it will send ours again without special handling.
    for (const [element, value] of this.#refused)
      if (this.get(element) !== value) this.#refused.delete(element);
  }

  get(element: string): string {
    try {
      return this.#accepted.get(element) ?? String(this.#api.LMSGetValue(element) ?? '');
    } catch (error) {
      if (OPTIONAL.includes(element)) return '';
      throw error;
    }
  }

  get lastPage(): string {
    return this.get('cmi.core.lesson_location').replace(/^\.\//, '');
  }

  get hasCredit(): boolean {
    const mode = this.get('cmi.core.lesson_mode');
    return this.get('cmi.core.credit') !== 'no-credit' && mode !== 'review' && mode !== 'browse';
  }

  /**
   * Sends progress and result to the LMS, and returns whether all of it is saved. It commits at once, because
   * browsers block requests while a page closes.
   */
  report(record: LearnerRecord, page: string): boolean {
    if (this.#isFinished) return this.#isSaved;
    const { progress, result } = this.#valuesOf(record, page);
    const all = { ...progress, ...result };
    if (this.#isSaved && this.#refused.size === 0 && this.#changes(all).length === 0) return true;
    const commit = () => this.#api.LMSCommit('');
    // Send the progress first, so that the result is sent only when the server is known to be reachable.
    this.#isSaved =
      this.#send(this.#respelled(progress), commit) &&
      (this.#changes(all).length === 0 || this.#send(all, commit)) &&
      this.#refused.size === 0 &&
      this.#isSessionAccepted;
    return this.#isSaved;
  }

  /** Ends the session, with a final attempt to send any refused values. */
  finish(record: LearnerRecord, page: string): void {
    if (this.#isFinished) return;
    this.#isFinished = true;
    const { progress, result } = this.#valuesOf(record, page);
    this.#send({ ...this.#respelled(progress), ...result }, () => this.#api.LMSFinish(''));
  }

  #valuesOf(record: LearnerRecord, page: string) {
    // If the `passed` status was refused, withhold the score too, so that it never arrives without that status.
    const isPassRefused = this.#refused.get('cmi.core.lesson_status') === 'passed';
    return {
      progress: { 'cmi.suspend_data': summarize(record), 'cmi.core.lesson_location': page },
      result: isPassRefused ? {} : improvedResultValues(record, this.#course, (element) => this.get(element)),
    };
  }

  #respelled(values: CmiValues): CmiValues {
    const entries = Object.entries(values).map(([element, value]) => [
      element,
      this.#refused.get(element) === value ? (RESPELL[element]?.(value) ?? value) : value,
    ]);
    return Object.fromEntries(entries);
  }

  /** The mandatory elements whose values the LMS does not have yet. */
  #changes(values: CmiValues): [string, string][] {
    return Object.entries(values).filter(
      ([element, value]) => !OPTIONAL.includes(element) && this.get(element) !== value,
    );
  }

  #send(values: CmiValues, commit: () => string): boolean {
    const set = (element: string, value: string) => succeeds(() => this.#api.LMSSetValue(element, value));
    const changes = this.#changes(values);
    for (const [element, value] of Object.entries(values))
      if (OPTIONAL.includes(element)) set(element, value);
    const accepted = changes.filter(([element, value]) => set(element, value));
    this.#isSessionAccepted = [
      set('cmi.core.exit', 'suspend'),
      set('cmi.core.session_time', timespan(Math.max(0, this.#now() - this.#startedMs))),
    ].every(Boolean);
    const isCommitted = succeeds(commit);
    for (const [element, value] of accepted) {
      this.#accepted.set(element, value);
      if (isCommitted) this.#refused.delete(element);
      else this.#refused.set(element, value);
    }
    Reflect.set(this.#api, REFUSED, JSON.stringify(Object.fromEntries(this.#refused)));
    return isCommitted && accepted.length === changes.length;
  }
}

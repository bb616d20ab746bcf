/** Holds the reader's names, answers and ticks for one page, and tells the page when they change. */
import type { OwnNames } from '#course/how-to/fill-command.ts';
import {
  type Entries,
  entriesInUse,
  namesOf,
  storageKey,
  type View,
  viewOf,
} from '#course/how-to/incident.ts';
import {
  awaitsName,
  type Clock,
  withContinued,
  withoutFutureTimes,
  withRestored,
  withSubjects,
  withValues,
} from '#course/how-to/incident-changes.ts';
import { isGuestWord } from '#course/how-to/names.ts';
import { itemsOf } from '#course/how-to/outline.ts';
import { changedOwners, withCaughtUp, withOwners } from '#course/how-to/owners.ts';
import { type Answers, factsFrom } from '#course/how-to/questions.ts';
import { guestTypeIn, ownerTypeIn, type Reading, readNames } from '#course/how-to/read-names.ts';
import { namesAbout } from '#course/how-to/subject.ts';
import { removeEarlier, takeOverEarlier } from './earlier-entries.ts';
import { type Erasure, readErasures, type Snapshot, writeErasures } from './erasures.ts';
import type { FormSetup } from './fields.ts';
import { EntryStore } from './store.ts';

type Change = (entries: Entries, clock: Clock) => Entries;

const emptied = (keys: readonly string[]): Answers => Object.fromEntries(keys.map((key) => [key, '']));

export class NameForm implements OwnNames {
  readonly setup: FormSetup;
  readonly store: EntryStore;
  view: View;
  readings: ReadonlyMap<string, Reading> = new Map();
  readonly #path: string;
  readonly #listeners: (() => void)[] = [];
  #seenAt = Date.now();
  #erasures: readonly Erasure[];
  /** The field into which the reader is typing the first name, and the answers and ticks that were waiting for it. */
  #naming: { readonly name: string; readonly keys: readonly string[] } | undefined;

  /** @param path The page's path, which is the same in every language. */
  constructor(setup: FormSetup, path: string) {
    this.setup = setup;
    this.#path = path;
    this.#erasures = readErasures(path);
    this.store = new EntryStore(path, setup.mode);
    takeOverEarlier(this.store, setup, path);
    this.view = this.#read();
  }

  get type(): OwnNames['type'] {
    return this.view.values.type === 'ct' ? 'ct' : 'vm';
  }

  /** The latest erasure that `undo` can take back. */
  get erasure(): Erasure | undefined {
    return this.#erasures.at(-1);
  }

  valueFor(name: string): string | undefined {
    return this.readings.get(name)?.value;
  }

  /** Commands show a VM's words until the type is chosen, but they are not copied. */
  isMissing(name: string): boolean {
    return isGuestWord(name) ? !this.view.values.type : this.valueFor(name) === undefined;
  }

  /** Whether a name was entered for a node, guest or disk that has changed since. It then fills no command. */
  isOutdated(name: string): boolean {
    return this.readings.get(name)?.problem === 'outdated';
  }

  isCarried(key: string): boolean {
    return (this.view.entries[key]?.from ?? this.setup.id) !== this.setup.id;
  }

  /** Calls the listener now and after each change. */
  subscribe(listener: () => void): void {
    this.#listeners.push(listener);
    listener();
  }

  /** Reads what other tabs have stored. For a reader who `hasReturned` to the page, time has passed too. */
  reload(hasReturned = false): void {
    if (hasReturned) this.#seenAt = Date.now();
    this.#naming = undefined;
    this.#change();
  }

  /** Takes a name as it is typed. One such as `CT 105` also tells the guest's type. */
  enter(name: string, value: string): void {
    const { kind, ofGuest } = this.setup.rules[name] ?? {};
    const type = kind === 'guest' ? guestTypeIn(value) : ofGuest && ownerTypeIn(value);
    const values = { [name]: value, ...(type && { type }) };
    const isFirstKey = this.#naming?.name !== name;
    this.#change(
      (stored, clock) =>
        isFirstKey ? withOwners(this.setup, entriesInUse(this.setup, stored, clock.seenAt)) : {},
      (stored, clock) => withCaughtUp(this.setup, entriesInUse(this.setup, stored, clock.seenAt), name),
      (stored, clock) => {
        const before = viewOf(this.setup, stored, clock.seenAt);
        if (this.#naming?.name !== name)
          this.#naming = {
            name,
            keys: awaitsName(this.setup, before, name) ? Object.keys(before.entries) : [],
          };
        const { keys } = this.#naming;
        const changed = withValues(this.setup, stored, values, clock);
        const following = Object.entries(before.entries).filter(
          ([key]) => keys.includes(key) && !(key in values),
        );
        return { ...changed, ...withSubjects(this.setup, changed, Object.fromEntries(following), clock) };
      },
    );
  }

  /** Sets answers and ticks; an empty value takes one back. Without any, it says that a name is complete. */
  answer(values: Answers = {}): void {
    this.#naming = undefined;
    this.#change(
      (stored, clock) => withOwners(this.setup, entriesInUse(this.setup, stored, clock.seenAt)),
      (stored, clock) => withValues(this.setup, stored, values, clock),
      // The answers from other guides become this one's own, so that they do not vanish halfway.
      (stored, clock) =>
        withSubjects(this.setup, stored, viewOf(this.setup, stored, clock.seenAt).entries, clock),
    );
  }

  /** Says that a name is still right, although one that it belongs to has changed. */
  confirm(name: string): void {
    this.enter(name, this.view.values[name] ?? '');
    this.answer();
  }

  continueEarlier(): void {
    this.#naming = undefined;
    this.#change((entries, clock) => withContinued(this.setup, entries, clock));
  }

  /** Reopens the probes and steps about a name, and empties the fields that describe it, with those in `others`. */
  repeatFor(about: string, others: readonly string[] = []): void {
    const ofGuest = namesOf(this.setup).filter((name) => name === 'type' || this.setup.rules[name]?.ofGuest);
    const fields = [about, ...others, ...(about === 'guest' ? ofGuest : [])];
    const items = itemsOf(this.setup)
      .map(({ key }) => key)
      .filter((key) =>
        namesAbout(this.setup, key, this.view.values[key]).some((name) => fields.includes(name)),
      );
    this.#erase('repeated', () => this.answer(emptied([...fields, ...items])));
  }

  /** Begins the guide again with only these names. The answers that describe the cluster stay. */
  startOver(names: Answers): void {
    const items = itemsOf(this.setup).map(({ key }) => key);
    const lasting = this.setup.questions.filter(({ isShared }) => isShared).map(({ id }) => id);
    const keys = [...namesOf(this.setup), ...items].filter((key) => !lasting.includes(key));
    this.#erase('repeated', () => this.answer({ ...emptied(keys), ...names }));
  }

  clearNames(): void {
    this.#erase('plan.cleared', () => this.answer(emptied(namesOf(this.setup))));
  }

  /** Deletes the incident, or only the progress of a plan, which outlasts it. */
  startAgain(): void {
    if (this.setup.mode === 'plan')
      this.#erase('plan.restarted', () => this.answer(emptied(itemsOf(this.setup).map(({ key }) => key))));
    else
      this.#erase('restarted', () => {
        removeEarlier(this.#path);
        this.store.clear();
        this.#change();
      });
  }

  undo(): void {
    const { erasure } = this;
    this.#keepErasures(this.#erasures.slice(0, -1));
    if (erasure) this.#restore(erasure);
  }

  /** The reader has seen what was erased, and goes on without it. */
  acceptErasures(): void {
    this.#keepErasures([]);
  }

  /** Returns a function that brings back the present entries, for a change that comes from another tab. */
  prepareUndo(): () => void {
    const snapshot = { stored: this.store.entries, shown: this.view.entries };
    return () => this.#restore(snapshot);
  }

  remember(isWanted: boolean): void {
    this.store.remember(isWanted);
    for (const listener of this.#listeners) listener();
  }

  /** Every action that empties several entries goes through here, so that it can be undone. */
  #erase(kind: Erasure['kind'], action: () => void): void {
    this.reload();
    const [stored, shown] = [this.store.entries, this.view.entries];
    action();
    if (Object.entries(stored).some(([key, { value }]) => value && this.store.entries[key]?.value !== value))
      this.#keepErasures([...this.#erasures, { kind, stored, shown }]);
  }

  #keepErasures(erasures: readonly Erasure[]): void {
    this.#erasures = erasures;
    writeErasures(this.#path, erasures);
    for (const listener of this.#listeners) listener();
  }

  /** Brings back the entries, and empties the names that were added since. */
  #restore({ stored: before, shown }: Snapshot): void {
    this.#naming = undefined;
    this.#change(
      (stored) => withRestored(before, stored),
      (stored, clock) => {
        const { values } = viewOf(this.setup, stored, clock.seenAt);
        const added = Object.keys(this.setup.rules).filter((name) => values[name] && !shown[name]);
        return withValues(this.setup, stored, emptied(added), clock);
      },
      (stored, clock) => withSubjects(this.setup, stored, shown, clock),
    );
  }

  #change(...changes: readonly Change[]): void {
    const now = Date.now();
    this.#seenAt = Math.min(this.#seenAt, now);
    const clock = { seenAt: this.#seenAt, now };
    this.store.update(
      (entries) => withoutFutureTimes(entries, now),
      ...changes.map((change) => (entries: Entries) => change(entries, clock)),
    );
    this.view = this.#read();
    for (const listener of this.#listeners) listener();
  }

  #read(): View {
    const view = viewOf(this.setup, this.store.entries, this.#seenAt);
    const inUse = entriesInUse(this.setup, this.store.entries, this.#seenAt);
    const readings = readNames(this.setup.rules, view.values, factsFrom(this.setup.questions, view.values));
    this.readings = new Map(
      [...readings].map(([name, reading]) => {
        const [key, former] = changedOwners(this.setup, inUse, name)[0] ?? [];
        if (!former || !reading.value) return [name, reading];
        const other = Object.keys(this.setup.rules).find((one) => storageKey(this.setup, one) === key);
        return [name, { problem: 'outdated', former, ...(other && { other }) }];
      }),
    );
    return view;
  }
}

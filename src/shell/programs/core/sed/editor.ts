/** Runs the commands of a `sed` script on each line. */

import { readFile } from '../../../files.ts';
import { COST, chargeWork, checkTextLength } from '../../../limits.ts';
import type { Regex } from '../../../regex/types.ts';
import type { Process } from '../../../types.ts';
import { GnuError } from '../gnu.ts';
import type { Address, SedCommand } from './script.ts';
import { substitute } from './substitute.ts';

const TOO_LONG = 'the sed script needs too many steps';

/** Thrown to end the script's cycle for the current line. Not an Error, because a stack trace per line is too slow. */
class Stop {
  readonly kind: 'delete' | 'restart' | 'quit' | 'quit-silently';
  readonly exitCode: number;

  constructor(kind: Stop['kind'], exitCode = 0) {
    chargeWork(2 * COST.word, TOO_LONG);
    this.kind = kind;
    this.exitCode = exitCode;
  }
}

export class Editor {
  readonly #commands: readonly SedCommand[];
  readonly #isQuiet: boolean;
  readonly #lines: readonly string[];
  readonly #process: Process;
  #at = 0;
  #space = '';
  #hold = '';
  #hasSubstituted = false;
  #lastPattern: Regex | undefined;
  #appended: string[] = [];
  /** For each two-address command whose range is active, the line number at which the range ends. */
  readonly #ranges = new Map<SedCommand, number>();
  output = '';
  exitCode = 0;

  constructor(process: Process, commands: readonly SedCommand[], lines: readonly string[], isQuiet: boolean) {
    this.#process = process;
    this.#commands = commands;
    this.#lines = lines;
    this.#isQuiet = isQuiet;
    // `0,/pattern/` is open from the start, so that it can end on the first line.
    for (const command of commands)
      if (command.from?.kind === 'line' && command.from.number === 0)
        this.#ranges.set(command, Number.POSITIVE_INFINITY);
  }

  /** Runs the script over all lines. Returns false if the script quit early. */
  run(): boolean {
    let keepsSpace = false;
    while (this.#at < this.#lines.length || keepsSpace) {
      if (!keepsSpace) this.#space = this.#lines[this.#at++] ?? '';
      keepsSpace = false;
      try {
        this.#hasSubstituted = false;
        this.#runCommands();
        if (!this.#isQuiet) this.#print(this.#space);
      } catch (error) {
        if (!(error instanceof Stop)) throw error;
        keepsSpace = error.kind === 'restart';
        if (error.kind === 'quit' && !this.#isQuiet) this.#print(this.#space);
        if (error.kind.startsWith('quit')) {
          this.#flush();
          this.exitCode = error.exitCode;
          return false;
        }
      }
      this.#flush();
    }
    return true;
  }

  #print(text: string): void {
    this.output += `${text}\n`;
  }

  #flush(): void {
    this.output += this.#appended.join('');
    this.#appended = [];
  }

  #use(pattern: Regex | undefined): Regex {
    this.#lastPattern = pattern ?? this.#lastPattern;
    if (!this.#lastPattern) throw new GnuError('-e expression #1, char 0: no previous regular expression');
    return this.#lastPattern;
  }

  #matchesOne(address: Address): boolean {
    if (address.kind === 'line') return this.#at === address.number;
    if (address.kind === 'last') return this.#at === this.#lines.length;
    if (address.kind === 'step')
      return this.#at >= address.first && (this.#at - address.first) % address.step === 0;
    return address.kind === 'match' && this.#use(address.pattern).test(this.#space);
  }

  #isSelected(command: SedCommand): boolean {
    const { from, to } = command;
    if (!from) return true;
    if (!to) return this.#matchesOne(from);
    const end = this.#ranges.get(command);
    if (end === undefined) {
      if (!this.#matchesOne(from)) return false;
      const last =
        to.kind === 'line' ? to.number : to.kind === 'count' ? this.#at + to.lines : Number.POSITIVE_INFINITY;
      if (last > this.#at) this.#ranges.set(command, last);
      return true;
    }
    if (this.#at >= end || (to.kind !== 'line' && this.#matchesOne(to))) this.#ranges.delete(command);
    return this.#at <= end;
  }

  #runCommands(): void {
    const commands = this.#commands;
    for (let index = 0; index < commands.length; index++) {
      chargeWork(COST.step, TOO_LONG);
      checkTextLength(Math.max(this.#space.length, this.#hold.length, this.output.length));
      const command = commands[index];
      if (!command || this.#isSelected(command) === command.isNegated) {
        index += command?.length ?? 0;
        continue;
      }
      if (!this.#branches(command)) {
        this.#execute(command);
        continue;
      }
      const target = commands.findIndex((other) => other.name === ':' && other.text === command.text);
      if (command.text !== '' && target < 0)
        throw new GnuError(`can't find label for jump to \`${command.text}'`, 4);
      index = command.text === '' ? commands.length : target;
    }
  }

  #branches(command: SedCommand): boolean {
    if (command.name === 'b') return true;
    if (command.name !== 't' && command.name !== 'T') return false;
    const isTaken = this.#hasSubstituted === (command.name === 't');
    this.#hasSubstituted = false;
    return isTaken;
  }

  #nextLine(): string {
    if (this.#at >= this.#lines.length) throw new Stop('quit');
    return this.#lines[this.#at++] ?? '';
  }

  #execute(command: SedCommand): void {
    switch (command.name) {
      case 's': {
        const result = substitute(this.#space, command, this.#use(command.pattern));
        if (result === undefined) return;
        this.#space = result;
        this.#hasSubstituted = true;
        if (command.flags?.includes('p')) this.#print(this.#space);
        return;
      }
      case 'y':
        chargeWork(this.#space.length * COST.scannedCharacter, TOO_LONG);
        this.#space = [...this.#space].map((char) => command.mapping?.[char] ?? char).join('');
        return;
      case 'p':
        this.#print(this.#space);
        return;
      case 'P':
        this.#print(this.#space.split('\n')[0] ?? '');
        return;
      case 'd':
        throw new Stop('delete');
      case 'D':
        if (!this.#space.includes('\n')) throw new Stop('delete');
        this.#space = this.#space.slice(this.#space.indexOf('\n') + 1);
        throw new Stop('restart');
      case 'q':
        throw new Stop('quit', Number(command.text || 0));
      case 'Q':
        throw new Stop('quit-silently', Number(command.text || 0));
      case '=':
        this.#print(String(this.#at));
        return;
      case 'l':
        this.#print(`${this.#space.replace(/\\/g, '\\\\').replace(/\t/g, '\\t')}$`);
        return;
      case 'i':
        this.#print(command.text);
        return;
      case 'a':
        this.#appended.push(`${command.text}\n`);
        return;
      case 'c':
        if (!command.to || command.isNegated || !this.#ranges.has(command)) this.#print(command.text);
        throw new Stop('delete');
      case 'r': {
        const text = readFile(this.#process, command.text);
        if (text.ok) this.#appended.push(text.value);
        return;
      }
      case 'n':
        if (this.#at >= this.#lines.length) throw new Stop('quit');
        if (!this.#isQuiet) this.#print(this.#space);
        this.#space = this.#nextLine();
        return;
      case 'N':
        this.#space += `\n${this.#nextLine()}`;
        return;
      default:
        this.#holdSpace(command.name);
        return;
    }
  }

  #holdSpace(name: string): void {
    const { space, hold } = { space: this.#space, hold: this.#hold };
    if (name === 'h') this.#hold = space;
    else if (name === 'H') this.#hold = `${hold}\n${space}`;
    else if (name === 'g') this.#space = hold;
    else if (name === 'G') this.#space = `${space}\n${hold}`;
    else if (name === 'x') [this.#space, this.#hold] = [hold, space];
  }
}

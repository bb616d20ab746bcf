/** The inputs that a terminal or the web interface sends to the shell, and their schemas. */

import * as z from 'zod/mini';
import { LANGUAGES, type Lang } from '#i18n/language.ts';
import { inputName as name } from '#simulator/kernel/input-name.ts';

import type { Request } from '../types.ts';

/** Control keys. Their effect depends on the running program. */
export type ControlKey = 'ctrl-c' | 'ctrl-d' | 'ctrl-z' | 'ctrl-l';

declare module '#simulator/kernel/types.ts' {
  interface InputMap {
    /** Logs in on a host, in a new tab or in one whose connection was lost. */
    'shell.open': { session: string; host: string; columns?: number; rows?: number; lang?: Lang };
    /** A line submitted with Enter, without its line feed: a command, or input for the running program. */
    'shell.line': { session: string; text: string };
    'shell.key': { session: string; key: ControlKey };
    /** Raw key bytes for a program that reads single keys; ignored if none does. */
    'shell.type': { session: string; data: string };
    'shell.resize': { session: string; columns: number; rows: number };
    /** A request from the web interface: a command line that runs outside the terminals. */
    'shell.request': Request;
  }

  interface EventMap {
    /** A command line was entered at the prompt. */
    'shell.command': { session: string; line: string };
    /** The command line has ended and the prompt is back. */
    'shell.command-ended': { session: string; line: string; exitCode: number };
  }
}

const LINE_MAX = 100_000;

// These schemas are functions, so that a page builds them only when it reads a saved run.
const size = () => z.int().check(z.gte(1), z.lte(1000));

export const openSchema = () =>
  z.object({
    session: name,
    host: name,
    columns: z.optional(size()),
    rows: z.optional(size()),
    lang: z.optional(z.enum(LANGUAGES)),
  });
export const lineSchema = () => z.object({ session: name, text: z.string().check(z.maxLength(LINE_MAX)) });
export const typeSchema = () => z.object({ session: name, data: z.string().check(z.maxLength(LINE_MAX)) });
export const keySchema = () =>
  z.object({ session: name, key: z.enum(['ctrl-c', 'ctrl-d', 'ctrl-z', 'ctrl-l']) });
export const resizeSchema = () => z.object({ session: name, columns: size(), rows: size() });
export const requestSchema = () =>
  z.object({
    host: name,
    line: z.string().check(z.maxLength(LINE_MAX)),
    answers: z.optional(z.array(z.string().check(z.maxLength(LINE_MAX))).check(z.maxLength(8))),
    task: z.optional(
      z.object({
        type: z.string().check(z.regex(/^[a-z]{1,32}$/)),
        id: z.string().check(z.regex(/^[\w.-]{0,255}$/)),
      }),
    ),
  });

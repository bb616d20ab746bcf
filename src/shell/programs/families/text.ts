/** Programs that match regular expressions. */
import { compileRegex } from '../../regex/compile.ts';
import { regexEngine } from '../../regex/on-demand.ts';
import type { Program } from '../../types.ts';
import { awk } from '../core/awk/awk.ts';
import { egrep } from '../core/egrep.ts';
import { grep } from '../core/grep.ts';
import { sed } from '../core/sed/sed.ts';

regexEngine.provide({ compileRegex });

export const programs: readonly Program[] = [awk, egrep, grep, sed];

/** Does the worker's job on a request from standard input, and prints its verdicts and what they cost. */

import { existsSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { loadCode } from '../../labs/code.ts';
import { gradeAll } from '../../src/course/assignment/grade/grade.ts';
import type { GradeRequest } from '../../src/course/assignment/grade/material.ts';
import type { ExerciseCode } from '../../src/course/exercise/exercise.ts';

const request = (await json(process.stdin)) as GradeRequest;
const code = new Map<string | undefined, ExerciseCode>();
for (const task of request.material) {
  const folder = 'compiled' in task ? task.compiled.folder : undefined;
  if (folder && existsSync(`labs/${folder}/checks.ts`)) code.set(folder, await loadCode(folder));
}

const verdicts: Record<string, number> = {};
for await (const { result } of gradeAll(request, ({ folder }) => code.get(folder) ?? {}))
  verdicts[result.status] = (verdicts[result.status] ?? 0) + 1;

const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
const seconds = (userCPUTime + systemCPUTime) / 1e6;
console.log(JSON.stringify({ verdicts, seconds, megabytes: Math.round((maxRSS * 1024) / 1e6) }));

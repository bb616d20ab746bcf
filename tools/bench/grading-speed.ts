/** CPU time and peak resident memory of a process that grades a class, including Node and the loading of the sources. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { GradeRequest } from '../../src/course/assignment/grade/material.ts';
import { classWork } from './class-work.ts';

const LEARNERS = 30;
const PROCESS = fileURLToPath(new URL('grading-process.ts', import.meta.url));

function measure(request: GradeRequest): { readonly seconds: number } {
  const input = JSON.stringify(request);
  const { status, stdout, stderr } = spawnSync(process.execPath, [PROCESS], { input, encoding: 'utf8' });
  if (status !== 0) throw new Error(stderr);
  return JSON.parse(stdout);
}

export async function measureGrading() {
  const { material, handIns } = await classWork(LEARNERS);
  const journals = handIns.flatMap(({ work }) => Object.values(work).flatMap(({ journal }) => journal ?? []));
  const mean = (values: readonly number[]) =>
    Math.round(values.reduce((sum, value) => sum + value, 0) / values.length);
  const oneClass = measure({ material, handIns });
  // The grader remembers no journal, so the same class ten times costs as much as ten classes.
  const tenClasses = measure({ material, handIns: Array.from({ length: 10 }, () => handIns).flat() });
  return {
    inputsPerJournal: mean(journals.map(({ entries }) => entries.length)),
    virtualMinutesPerJournal: mean(journals.map(({ endMs }) => endMs / 60_000)),
    oneClass,
    tenClasses,
    tenTimesFactor: tenClasses.seconds / oneClass.seconds,
  };
}

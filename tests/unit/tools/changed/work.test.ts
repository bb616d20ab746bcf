import { execFileSync } from 'node:child_process';
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { changedStages } from '../../../../tools/test/changed/command.ts';
import { readWork } from '../../../../tools/test/changed/work.ts';
import { tempProject } from '../../support/temp-project.ts';

/** A repository with one commit on main. */
function checkout() {
  const project = tempProject({ '.gitignore': 'ignored', 'a.ts': 'a', 'b.ts': 'b', 'c.ts': 'c' });
  const identity = ['-c', 'user.name=test', '-c', 'user.email=test@example.org'];
  const git = (...args: string[]) => execFileSync('git', [...identity, ...args], { cwd: project.root });
  const commit = (subject: string) => {
    git('add', '.');
    git('commit', '--quiet', '--no-gpg-sign', '-m', subject);
  };
  git('init', '--quiet', '--initial-branch', 'main');
  commit('First');
  return { ...project, git, commit };
}

it("takes a branch's commits, edits, renames and new files, but not what main has gained since", () => {
  const { root, write, git, commit } = checkout();
  write('on-main.ts', '');
  commit('Second');
  git('switch', '--quiet', '--create', 'work', 'HEAD~1');
  write('a.ts', 'committed');
  commit('Third');
  write('b.ts', 'edited');
  renameSync(join(root, 'c.ts'), join(root, 'für mich.ts'));
  write('ignored', '');
  const { base, changes, files } = readWork(root);
  expect(base).toMatch(/^[\da-f]+ "First"$/);
  expect(changes).toEqual([
    { path: 'a.ts', before: 'a', after: 'committed' },
    { path: 'b.ts', before: 'b', after: 'edited' },
    { path: 'c.ts', before: 'c', after: undefined },
    { path: 'für mich.ts', before: undefined, after: 'c' },
  ]);
  expect([...files.keys()]).toEqual(['.gitignore', 'a.ts', 'b.ts', 'für mich.ts']);
  expect(readWork(root, 'HEAD').changes.map(({ path }) => path)).not.toContain('a.ts');
});

it('names the cause if there is no such base, no checkout or no such option', () => {
  expect(() => readWork(checkout().root, 'mian')).toThrow("no commit or branch 'mian'");
  expect(() => readWork(tempProject({}).root)).toThrow('This is not a git checkout');
  expect(() => changedStages(['--lsit'])).toThrow("Unknown argument '--lsit'");
  expect(() => changedStages(['main', 'HEAD'])).toThrow("Unknown argument 'HEAD'");
});

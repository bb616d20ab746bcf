import { expect, it } from 'vitest';
import { COMPLETION_RULES } from '#site/lms/result.ts';
import { HELP, OPTIONS, parseOptions } from '#tools/package/options.ts';

it('has a help that lists every option and completion rule', () => {
  for (const flag of ['--help', '-h']) expect(parseOptions([flag], {})).toBe('help');
  for (const name of [...Object.keys(OPTIONS).map((option) => `--${option}`), ...COMPLETION_RULES])
    expect(HELP).toContain(` ${name} `);
});

it('reads the options', () => {
  const args = '--id ops --completion reading --module M7,M8 --base kurs --no-build'.split(' ');
  expect(parseOptions(args, {})).toMatchObject({
    scorm: { id: 'ops', completion: 'reading' },
    modules: [{ id: 'M7' }, { id: 'M8' }],
    settings: { base: '/kurs/' },
    shouldBuild: false,
  });
});

it.each([
  ['--complete exam', /Unknown option '--complete'.*npm run package -- --help/s],
  ['--completion', /argument missing.*npm run package -- --help/s],
  ['reading', /Unexpected argument 'reading'.*npm run package -- --help/s],
  ['--no-build', /--id is required.*-- --id admins-2027.*--id quorate/s],
  ['--completion short', /one of exam, reading, short-course, not 'short'/],
  ['--modules --module M12', /--module must be M0 to M11/],
  ['--base a?b', /--base must be a path/],
  ['--completion short-course --modules', /cannot be combined with --modules\./],
  ['--completion short-course --module M7', /cannot be combined with --module\./],
])('refuses %s', (line, message) => {
  expect(() => parseOptions(line.split(' '), {})).toThrow(message);
});

it('refuses to build when npm has kept an option for itself', () => {
  expect(() => parseOptions([], { npm_config_completion: 'reading' })).toThrow(
    'npm run package -- --completion',
  );
});

/** The command line of `npm run package`: its options, their checks and its help. */
import { parseArgs } from 'node:util';
import { buildSettings, type HostingSettings } from '#site/build/settings.ts';
import { COURSE, type CourseModule } from '#site/course/course-map.ts';
import { namedModules, type ScormOptions, scormOptions } from './scorm.ts';

export const OPTIONS = {
  id: { type: 'string' },
  completion: { type: 'string' },
  modules: { type: 'boolean' },
  module: { type: 'string', multiple: true },
  base: { type: 'string' },
  'no-build': { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;

export const HELP = `Usage: npm run package -- --id NAME [options]

Writes a zip of the site and one SCORM 1.2 package per language to build/.

  --id NAME          Required. Give each course in an LMS its own, and keep it for updates.
                     A package that was built without --id has the ID quorate.
  --completion RULE  What a learner has to do:
                       exam          pass the exam (default)
                       reading       read every lesson; the exam still gives a pass
                       short-course  read the short course and pass its quiz
  --modules          Also write a package for each module. Not with short-course.
  --module M7,M8     The same for these modules only (${COURSE[0]?.id} to ${COURSE.at(-1)?.id}). Can be repeated.
  --base PATH        Sub-path of the site's zip, such as /kurs/.
  --no-build         Reuse the build of the last npm run package or npm pack.
  -h, --help         Show this help.

The environment variables BASE, SITE, LEGAL_NOTICE_URL and PRIVACY_URL apply too.
See docs/using/hosting.md.`;

const KEEP_DEFAULT = 'In Moodle, keep the grading method "Highest grade", and add no mastery score.';

export const GRADING_ADVICE: Readonly<Record<ScormOptions['completion'], string>> = {
  exam: KEEP_DEFAULT,
  reading:
    'In Moodle, choose the grading method "Learning objects", or reading every lesson earns a grade of 0.',
  'short-course': KEEP_DEFAULT,
};

export interface PackageOptions {
  readonly scorm: ScormOptions;
  /** The modules that get a package of their own. */
  readonly modules: readonly CourseModule[];
  readonly settings: HostingSettings;
  readonly shouldBuild: boolean;
}

function readValues(args: string[], env: NodeJS.ProcessEnv) {
  // Without `--`, npm takes the options for its own, and the script would never see them.
  const taken = ['id', 'completion', 'modules', 'module'].find(
    (name) => env[`npm_config_${name}`] !== undefined,
  );
  if (taken)
    throw new Error(
      `npm did not pass on --${taken}. Put -- before the options: npm run package -- --${taken}`,
    );
  try {
    return parseArgs({ args, options: OPTIONS }).values;
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new Error(`${reason}\nTo list the options, run: npm run package -- --help`);
  }
}

/** Checks all options, so that a mistake shows before the build, which takes minutes. */
export function parseOptions(args: string[], env = process.env): PackageOptions | 'help' {
  const values = readValues(args, env);
  if (values.help) return 'help';
  const named = namedModules(values.module ?? []);
  const modules = values.modules ? COURSE : named;
  if (values.completion === 'short-course' && modules.length > 0)
    throw new Error(
      `The short course runs through several modules, so --completion short-course cannot be combined with --${values.modules ? 'modules' : 'module'}. Leave out one of them.`,
    );
  const settings = buildSettings(env, args);
  return { scorm: scormOptions(values), modules, settings, shouldBuild: !values['no-build'] };
}

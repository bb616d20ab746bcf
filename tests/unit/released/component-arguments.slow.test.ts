/** The `Props` of each component still accept the arguments and listed values that released lessons pass. */
import ts from 'typescript';
import { expect, test } from 'vitest';
import { lessonComponents } from '../../../src/site/build/lesson-imports.ts';
import { SLIDE_COMPONENTS } from '../../../src/site/build/slides.ts';
import { releasedNames } from '../../released/samples.ts';
import { componentSource } from '../support/component-source.ts';

/** A component may ignore `lang`, because it can read the language from its page. */
const ARGUMENTS = releasedNames('argument').filter(([, argument]) => argument !== 'lang');
const FILES = new Map([...lessonComponents(), ...SLIDE_COMPONENTS]);
const scriptPath = (component: string) => `${FILES.get(component)}.ts`.replaceAll('\\', '/');

/** A program in which the script of each `.astro` file is a TypeScript module. */
function compileScripts(paths: readonly string[]) {
  const options = { strict: true, module: ts.ModuleKind.Preserve, jsx: ts.JsxEmit.Preserve, types: [] };
  const host = ts.createCompilerHost(options);
  const { readFile } = host;
  host.readFile = (path) =>
    paths.includes(path) ? componentSource(path.slice(0, -3)).split(/^---\r?$/m)[1] : readFile(path);
  return ts.createProgram(paths, options, host);
}

const program = compileScripts([...new Set(ARGUMENTS.map(([component]) => scriptPath(component)))]);
const checker = program.getTypeChecker();

function isAccepted([component, argument, value]: readonly string[]): boolean {
  const { statements } = program.getSourceFile(scriptPath(component));
  const props = statements.find(({ name }) => name?.text === 'Props');
  const property = props && checker.getPropertyOfType(checker.getTypeAtLocation(props.name), argument);
  if (!property) return false;
  const type = checker.getTypeOfSymbol(property);
  return value === undefined || checker.isTypeAssignableTo(checker.getStringLiteralType(value), type);
}

test('each released argument is accepted', () => {
  expect(ARGUMENTS.filter((words) => !isAccepted(words)).map((words) => words.join(' '))).toEqual([]);
});

test('an unknown argument or value is not', () => {
  expect(isAccepted(['Calculator', 'colour'])).toBe(false);
  expect(isAccepted(['Calculator', 'preset', 'castle'])).toBe(false);
});

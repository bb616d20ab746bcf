import manifest from '../../package.json' with { type: 'json' };
import { COMMANDS } from './commands.ts';

function overview(): string {
  const commands = Object.entries(COMMANDS).map(
    ([name, { usage, summary }]) => `  quorate ${name} ${usage}\n      ${summary}`,
  );
  return `${manifest.description}.

Usage:
${commands.join('\n')}
  quorate --version

Run 'quorate COMMAND --help' for all options of a command.`;
}

/** Runs a command line and returns its exit code. */
export async function main(args: readonly string[]): Promise<number> {
  const [first = '-', ...rest] = args;
  const isNamed = !first.startsWith('-');
  const name = isNamed ? first : 'serve';
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  const wantsHelp = args.includes('--help') || args.includes('-h');
  try {
    if (first === '--version' || first === '-v') console.log(manifest.version);
    else if (first === 'help' || (wantsHelp && !isNamed)) console.log(overview());
    else if (!command)
      throw new Error(`Unknown command '${name}'. Use ${Object.keys(COMMANDS).join(', ')} or --help.`);
    else if (wantsHelp)
      console.log(`Usage: quorate ${name} ${command.usage}\n\n${command.summary}\n\n${command.options}`);
    else await (await command.load())(isNamed ? rest : args);
    return 0;
  } catch (error) {
    console.error(`quorate: ${error instanceof Error ? error.message : String(error)}`);
    return 1;
  }
}

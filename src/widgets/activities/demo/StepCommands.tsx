import { typedCommands } from '#course/demo/typed-commands.ts';
import type { Step } from '#course/exercise/exercise.ts';

/**
 * Lists the commands of a demo step, each with its host. Each word has its own element, so that lines do not wrap at
 * an option's dashes.
 */
export function StepCommands({ step }: { readonly step: Step }) {
  return (
    <ul class="demo-commands" translate={false}>
      {typedCommands(step).map(({ host, text }) => (
        <li key={`${host} ${text}`}>
          {`${host}# ${text}`.split(/(?<= )/).map((word, index) => (
            <span key={index}>{word}</span>
          ))}
        </li>
      ))}
    </ul>
  );
}

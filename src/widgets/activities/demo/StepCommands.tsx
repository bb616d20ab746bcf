import { typedCommands } from '../../../course/demo/typed-commands.ts';
import type { Step } from '../../../course/exercise/exercise.ts';

/** The commands of a step, each with its host. One element per word keeps options from breaking at their dashes. */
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

import { type ScriptStep, typedCommands } from '../../../course/demo/screenplay.ts';

/** The commands of a step, each with its host. One element per word keeps options from breaking at their dashes. */
export function StepCommands({ step }: { readonly step: ScriptStep }) {
  return (
    <ul class="demo-commands" translate={false}>
      {typedCommands(step).map(({ on, line }) => (
        <li key={`${on} ${line}`}>
          {`${on}# ${line}`.split(/(?<= )/).map((word, index) => (
            <span key={index}>{word}</span>
          ))}
        </li>
      ))}
    </ul>
  );
}

/**
 * @deprecated Use `unsimulatedOption`, `unsimulatedCommand` and `ignoredOption` from
 * `src/shell/pve-cli/unsimulated.ts`.
 */
export {
  ignoredOption as idleOption,
  unsimulatedCommand as pendingCommand,
  unsimulatedOption as pendingOption,
} from './unsimulated.ts';

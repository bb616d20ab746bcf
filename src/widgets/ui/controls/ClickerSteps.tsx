/** Hidden buttons that let a presenter's clicker step through widget states that have no visible buttons. */

interface Props<Value> {
  readonly values: readonly Value[];
  readonly current: Value | undefined;
  readonly onChange: (value: Value) => void;
}

export function ClickerSteps<Value>({ values, current, onChange }: Props<Value>) {
  return (
    <span data-steps hidden>
      {values.map((value, at) => (
        <button key={at} type="button" aria-current={value === current} onClick={() => onChange(value)} />
      ))}
    </span>
  );
}

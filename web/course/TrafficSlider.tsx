interface TrafficSliderProps {
  /** The slider's stops, as multiples of the figure's own traffic, in increasing order. */
  readonly factors: readonly number[];
  readonly value: number;
  /** Whether the figure still shows another stop. */
  readonly isLoading: boolean;
  onChange(factor: number): void;
}

export function TrafficSlider({ factors, value, isLoading, onChange }: TrafficSliderProps) {
  return (
    <div className="toolbar traffic">
      <label>
        Traffic
        <input
          type="range"
          max={factors.length - 1}
          value={factors.indexOf(value)}
          aria-valuetext={`${value}x`}
          onChange={(event) => onChange(factors[event.target.valueAsNumber] ?? value)}
        />
      </label>
      <strong aria-hidden>{value}x</strong>
      <span className="hint" role="status">
        {isLoading ? 'Simulating…' : value === 1 && 'As in the text'}
      </span>
    </div>
  );
}

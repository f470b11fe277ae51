import { createInvalidSeedError, type RunConfig, type ScenarioDescription } from '@quorum/sim';
import { capitalize, readSetting } from '@quorum/util';
import { Dices } from 'lucide-react';
import { type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { InlineCode } from '../components/InlineCode.tsx';
import { runInWorker } from './worker-client.ts';

/** A setting can have no spaces, but those of a number are part of its meaning, as in `1 1/2`. */
function toSetting(text: string, definition: ScenarioDescription['params'][string] | undefined): string {
  if (definition?.type !== 'int' && definition?.type !== 'number') return text.replaceAll(' ', '');
  return String(
    readSetting(text, { ...definition, isWhole: definition.type === 'int' }).value ?? text.trim(),
  );
}

interface RunSettingsFormProps {
  readonly scenario: ScenarioDescription;
  readonly config: RunConfig;
  /** The value of each parameter that affects the run. */
  readonly settings: Readonly<Record<string, string>>;
  onChange(config: RunConfig): void;
}

/** A value that no run can have. It stays in its field, so that it can be corrected. */
interface Refusal {
  readonly name: string;
  readonly text: string;
  readonly reason: string;
}

/**
 * The controls for the seed, the variant and the parameters. Each change reruns the simulation, unless it is refused,
 * which leaves the run and its address as they were.
 */
export function RunSettingsForm({ scenario, config, settings, onChange }: RunSettingsFormProps) {
  const mutant = config.mutant === undefined ? undefined : scenario.mutants[config.mutant];
  const [refusal, setRefusal] = useState<Refusal>();
  const lifetime = useRef(new AbortController());
  // biome-ignore lint/correctness/useExhaustiveDependencies: A refusal is about the run that was shown.
  useEffect(() => setRefusal(undefined), [config]);
  useEffect(() => {
    const controller = new AbortController();
    lifetime.current = controller;
    return () => controller.abort();
  }, []);

  const getRefusal = (name: string) => (refusal?.name === name ? refusal : undefined);
  const refuse = (name: string, text: string, reason: string, current: string) =>
    setRefusal({ name, text, reason: text.trim() ? reason : `Enter a value, such as ${current}.` });
  const accept = (changed: RunConfig) => {
    setRefusal(undefined);
    onChange(changed);
  };
  const changeSeed = (text: string) => {
    const { value: seed, problem } = readSetting(text, {
      min: 0,
      max: Number.MAX_SAFE_INTEGER,
      isWhole: true,
    });
    if (seed !== undefined) accept({ ...config, seed });
    else refuse('seed', text, `${problem}${createInvalidSeedError(text).message}`, String(config.seed));
  };
  const changeParam = async (name: string, text: string, current: string) => {
    const changed = {
      ...config,
      settings: { ...config.settings, [name]: toSetting(text, scenario.params[name]) },
    };
    const { signal } = lifetime.current;
    const response = await runInWorker({ ...changed, isCheckOnly: true }, signal);
    if (signal.aborted) return;
    if (response?.error) refuse(name, text, response.error, current);
    else accept(changed);
  };

  return (
    <>
      <Field label="Seed" hint="The same seed always gives the same run." error={getRefusal('seed')?.reason}>
        {(props) => (
          <>
            <TextInput
              {...props}
              inputMode="numeric"
              value={getRefusal('seed')?.text ?? String(config.seed)}
              onCommit={changeSeed}
            />
            <button
              type="button"
              onClick={() => onChange({ ...config, seed: Math.floor(Math.random() * 10_000) })}
            >
              <Dices /> Random
            </button>
          </>
        )}
      </Field>
      {Object.keys(scenario.mutants).length > 0 && (
        <Field
          label="Variant"
          hint={
            mutant
              ? `${mutant.description} (Can violate: ${mutant.breaks}.)`
              : 'A buggy variant leaves out one rule.'
          }
        >
          {(props) => (
            <select
              {...props}
              value={config.mutant ?? ''}
              onChange={({ target }) => onChange({ ...config, mutant: target.value || undefined })}
            >
              <option value="">Correct version</option>
              {Object.keys(scenario.mutants).map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          )}
        </Field>
      )}
      {Object.entries(settings).map(([name, value]) => {
        const definition = scenario.params[name];
        const onCommit = (text: string) => void changeParam(name, text, value);
        return (
          definition && (
            <ParamField key={name} {...{ name, definition, value, onCommit }} refusal={getRefusal(name)} />
          )
        );
      })}
      <button
        type="button"
        disabled={Object.keys(config.settings).length === 0}
        onClick={() => onChange({ ...config, settings: {} })}
      >
        Reset the parameters
      </button>
    </>
  );
}

interface SettingControlProps {
  readonly id: string;
  readonly 'aria-describedby': string;
  readonly 'aria-invalid': boolean;
}

function Field({
  label,
  hint,
  error,
  children,
}: {
  label: string;
  hint: string;
  error?: string | undefined;
  children(props: SettingControlProps): ReactNode;
}) {
  const id = useId();
  return (
    <div className="setting">
      <label htmlFor={id}>{label}</label>
      <div>
        {children({ id, 'aria-describedby': `${id}-error ${id}-hint`, 'aria-invalid': error !== undefined })}
      </div>
      {error && (
        <p className="error-text" id={`${id}-error`} role="alert">
          <InlineCode text={error} />
        </p>
      )}
      <p className="hint" id={`${id}-hint`}>
        {hint}
      </p>
    </div>
  );
}

interface SettingValueProps {
  readonly value: string;
  onCommit(text: string): void;
}

/** Reports its text on Enter or when it loses the focus, because half-typed values are usually invalid. */
function TextInput({
  value,
  onCommit,
  ...props
}: SettingValueProps & SettingControlProps & { readonly inputMode?: 'numeric' | 'decimal' }) {
  const [draft, setDraft] = useState<string>();
  const commit = () => {
    if (draft !== undefined && draft !== value) onCommit(draft);
    setDraft(undefined);
  };
  return (
    <input
      {...props}
      value={draft ?? value}
      maxLength={200}
      spellCheck={false}
      autoCapitalize="off"
      onChange={({ target }) => setDraft(target.value)}
      onBlur={commit}
      onKeyDown={({ key }) => key === 'Enter' && commit()}
    />
  );
}

const SYNTAX_HINTS: Readonly<Record<string, string>> = {
  distribution: 'For example, fixed:10, uniform:5:15 or exp:10.',
  arrivals: 'For example, poisson:100.',
  skew: 'For example, uniform or zipf:1.',
};

/** A slider is useful only if each of its positions is a sensible value. */
const MAX_SLIDER_STEPS = 100;

function ParamField({
  name,
  definition,
  value,
  refusal,
  onCommit,
}: SettingValueProps & {
  name: string;
  definition: ScenarioDescription['params'][string];
  refusal: Refusal | undefined;
}) {
  const { type, description, unit, min, max, choices } = definition;
  const [dragged, setDragged] = useState<string>();
  const hasRange = min !== undefined && max !== undefined;
  const step = type === 'int' ? 1 : 0.01;
  const hint = [
    capitalize(description).replace(/\.?$/, '.'),
    hasRange ? `From ${min} to ${max}.` : SYNTAX_HINTS[type],
  ].join(' ');
  const release = () => {
    if (dragged !== undefined) onCommit(dragged);
    setDragged(undefined);
  };
  return (
    <Field label={unit && unit !== name ? `${name} (${unit})` : name} hint={hint} error={refusal?.reason}>
      {(props) =>
        choices ? (
          <select {...props} value={value} onChange={({ target }) => onCommit(target.value)}>
            {[...new Set([...choices, value])].map((choice) => (
              <option key={choice}>{choice}</option>
            ))}
          </select>
        ) : (
          <>
            <TextInput
              {...props}
              inputMode={hasRange && min >= 0 ? 'decimal' : undefined}
              value={dragged ?? refusal?.text ?? value}
              onCommit={onCommit}
            />
            {hasRange && (max - min) / step <= MAX_SLIDER_STEPS && (
              <input
                type="range"
                aria-label={`${name} slider`}
                {...{ min, max, step }}
                value={dragged ?? value}
                onChange={({ target }) => setDragged(target.value)}
                onPointerUp={release}
                onKeyUp={release}
                onBlur={release}
              />
            )}
          </>
        )
      }
    </Field>
  );
}

/** Forms for the selected component or call, generated from the definitions that the parser uses. */

import { capitalize } from '@quorum/util';
import { ArrowLeft, Trash2 } from 'lucide-react';
import { type ReactNode, useId, useState } from 'react';
import {
  type ComponentSetting,
  type ComponentSettingDefinitions,
  componentKinds,
  DESIGN_CALL_SETTINGS,
  type Design,
  type DesignCall,
  type DesignComponent,
  type DesignEdit,
  type DesignSettingValue,
  describeDefaultedSettings,
  EXAMPLE_DESIGN_TARGETS,
  formatCallPhrases,
  formatDesignSettingValue,
  formatDesignTarget,
  getCallSettingValues,
  listIneffectiveSettings,
} from '../../src/design/browser.ts';
import { getErrorText } from '../components/ErrorMessage.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import type { DesignSelection } from './DesignCanvas.tsx';
import { KIND_ICONS } from './kind-icons.ts';

interface InspectorProps {
  readonly design: Design;
  readonly assumptions: readonly string[];
  readonly selection: DesignSelection;
  readonly isReadOnly: boolean;
  onSelect(selection: DesignSelection): void;
  /** @throws Error with a message for the user if the edit is invalid. */
  onEdit(edit: DesignEdit): void;
}

export function Inspector(props: InspectorProps) {
  const { design, selection } = props;
  const component = design.components.find(({ name }) => name === selection);
  const call = typeof selection === 'number' ? design.calls[selection] : undefined;
  return (
    <div className="inspector stack">
      {component ? (
        <ComponentForm key={component.name} {...props} component={component} />
      ) : call ? (
        <CallForm key={selection} {...props} call={call} index={Number(selection)} />
      ) : (
        <DesignForm {...props} />
      )}
    </div>
  );
}

function DesignForm({ design, assumptions, isReadOnly, onSelect, onEdit }: InspectorProps) {
  const examplesId = useId();
  const { components, targets } = design;
  const allAssumptions = [
    ...assumptions,
    ...describeDefaultedSettings(design).map((line) => `Defaults for ${line}.`),
  ];
  return (
    <>
      <h3>Components</h3>
      <div className="toolbar">
        {components.map(({ name, kind }) => {
          const Icon = KIND_ICONS[kind];
          return (
            <button key={name} type="button" onClick={() => onSelect(name)}>
              <Icon />
              {name}
            </button>
          );
        })}
      </div>
      <fieldset className="stack" disabled={isReadOnly}>
        <h3>Traffic</h3>
        <div className="fields">
          {components
            .filter(({ kind }) => kind === 'client')
            .map(({ name, settings }) => (
              <Field
                key={name}
                label={`Traffic from ${name}`}
                value={formatDesignSettingValue(
                  componentKinds.client.settings.requestRate.param,
                  settings.requestRate ?? '',
                )}
                onCommit={(value) => onEdit({ type: 'set-component', name, setting: 'requestRate', value })}
              />
            ))}
          {!components.some(({ kind }) => kind === 'client') && (
            <button type="button" onClick={() => onEdit({ type: 'add-component', kind: 'client' })}>
              Add a client
            </button>
          )}
        </div>
        <h3>SLOs</h3>
        <div className="fields">
          {[...targets.map(formatDesignTarget), ''].map((target, index) => (
            <Field
              key={index}
              label={target ? `SLO ${index + 1}` : 'Add an SLO'}
              value={target}
              datalistId={examplesId}
              placeholder={target ? 'Leave empty to remove' : 'p99 < 300 ms'}
              onCommit={(value) => onEdit({ type: 'set-target', index, value })}
            />
          ))}
        </div>
        <datalist id={examplesId}>
          {EXAMPLE_DESIGN_TARGETS.map((target) => (
            <option key={target} value={target} />
          ))}
        </datalist>
      </fieldset>
      {allAssumptions.length > 0 && (
        <details>
          <summary>Assumptions ({allAssumptions.length})</summary>
          <ul className="notes">
            {allAssumptions.map((text, i) => (
              <li key={i}>
                <InlineCode text={text} />
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}

function FormHeader({
  isReadOnly,
  onSelect,
  onDelete,
  children,
}: InspectorProps & { onDelete(): void; children: ReactNode }) {
  return (
    <header>
      <IconButton icon={ArrowLeft} label="Back to traffic and SLOs" onClick={() => onSelect(undefined)} />
      <h3>{children}</h3>
      {!isReadOnly && (
        <button type="button" className="danger" onClick={onDelete}>
          <Trash2 />
          Delete
        </button>
      )}
    </header>
  );
}

function ComponentForm(props: InspectorProps & { readonly component: DesignComponent }) {
  const { design, component, isReadOnly, onSelect, onEdit } = props;
  const { name, kind, settings, defaultedSettings } = component;
  const { title, description, capacitySettings = [], settings: definitions } = componentKinds[kind];
  const [callee, setCallee] = useState('');
  return (
    <>
      <FormHeader {...props} onDelete={() => onEdit({ type: 'remove-component', name })}>
        {title}
      </FormHeader>
      <p className="hint">
        <InlineCode text={description} />
      </p>
      <SettingFields
        definitions={definitions}
        values={Object.fromEntries(
          Object.entries(settings).filter(([setting]) => !defaultedSettings.includes(setting)),
        )}
        defaults={settings}
        commonSettingNames={[...capacitySettings, 'requestRate', 'processingTime', 'hitRate']}
        ineffectiveReasons={listIneffectiveSettings(component)}
        isReadOnly={isReadOnly}
        onCommit={(setting, value) => onEdit({ type: 'set-component', name, setting, value })}
      >
        <Field
          label="Name"
          value={name}
          onCommit={(newName) => onEdit({ type: 'rename-component', name, newName })}
        />
      </SettingFields>
      <h3>Calls</h3>
      <div className="toolbar">
        {design.calls.map(
          (call, i) =>
            [call.from, call.to].includes(name) && (
              <button
                key={i}
                type="button"
                title={formatCallPhrases(design, call)}
                onClick={() => onSelect(i)}
              >
                {call.from} → {call.to}
              </button>
            ),
        )}
      </div>
      {!isReadOnly && (
        <div className="toolbar">
          <select
            aria-label="Component to call"
            value={callee}
            onChange={(event) => setCallee(event.target.value)}
          >
            <option value="">Choose a component…</option>
            {design.components.map(
              (other) => other !== component && <option key={other.name}>{other.name}</option>,
            )}
          </select>
          <button
            type="button"
            disabled={!design.components.some((other) => other.name === callee)}
            onClick={() => onEdit({ type: 'add-call', from: name, to: callee })}
          >
            Add call
          </button>
        </div>
      )}
    </>
  );
}

/** `fanOut` and `breaker` are shorthands for other settings. */
const { fanOut: _fanOut, breaker: _breaker, ...CALL_FIELDS } = DESIGN_CALL_SETTINGS;

function CallForm(props: InspectorProps & { readonly call: DesignCall; readonly index: number }) {
  const { call, index, isReadOnly, onEdit } = props;
  return (
    <>
      <FormHeader {...props} onDelete={() => onEdit({ type: 'remove-call', index })}>
        {call.from} → {call.to}
      </FormHeader>
      <SettingFields
        definitions={CALL_FIELDS}
        values={getCallSettingValues(call)}
        commonSettingNames={['onMiss', 'async', 'onReads', 'onWrites', 'timeout', 'retries']}
        isReadOnly={isReadOnly}
        onCommit={(setting, value) => onEdit({ type: 'set-call', index, setting, value })}
      />
    </>
  );
}

interface SettingFieldsProps {
  readonly definitions: ComponentSettingDefinitions;
  /** The values that the text states. */
  readonly values: Readonly<Record<string, DesignSettingValue | undefined>>;
  readonly defaults?: Readonly<Record<string, DesignSettingValue>>;
  /** The settings that are shown even without a value. */
  readonly commonSettingNames: readonly string[];
  /** The reasons why settings have no effect. */
  readonly ineffectiveReasons?: Readonly<Partial<Record<string, string>>>;
  readonly isReadOnly: boolean;
  onCommit(setting: string, value: string): void;
  readonly children?: ReactNode;
}

function SettingFields({
  definitions,
  values,
  defaults,
  commonSettingNames,
  ineffectiveReasons,
  isReadOnly,
  onCommit,
  children,
}: SettingFieldsProps) {
  // The split is fixed when the form opens, so that a field does not move while it has the focus.
  const [shown] = useState(() =>
    Object.keys(definitions).filter(
      (name) => commonSettingNames.includes(name) || values[name] !== undefined,
    ),
  );
  const renderFields = (isShown: boolean) =>
    Object.entries(definitions)
      .filter(([name]) => shown.includes(name) === isShown)
      .map(([name, definition]) => {
        const { param, phrase } = definition;
        const format = (value: DesignSettingValue | undefined) =>
          value === undefined ? '' : formatDesignSettingValue(param, value);
        const reason = values[name] !== undefined && ineffectiveReasons?.[name];
        return (
          <Field
            key={name}
            label={getSettingLabel(name, definition)}
            param={param}
            hint={reason ? `This has no effect, because ${reason}` : capitalize(param.description)}
            value={format(values[name])}
            placeholder={
              param.type === 'phrase'
                ? `Example: ${phrase}`
                : defaults
                  ? `Default: ${format(defaults[name])}`
                  : 'Not set'
            }
            onCommit={(value) => onCommit(name, value)}
          />
        );
      });
  const others = renderFields(false);
  return (
    <>
      <fieldset className="fields" disabled={isReadOnly}>
        {children}
        {renderFields(true)}
      </fieldset>
      {others.length > 0 && (
        <details>
          <summary>More settings ({others.length})</summary>
          <fieldset className="fields" disabled={isReadOnly}>
            {others}
          </fieldset>
        </details>
      )}
    </>
  );
}

/** These settings are written as a bare value, or as a whole phrase, so their phrases make poor labels. */
const SETTING_LABELS: Readonly<Record<string, string>> = {
  requestRate: 'Traffic',
  share: 'Share of requests',
};

function getSettingLabel(name: string, { phrase, param }: ComponentSetting<unknown>): string {
  const words =
    param.type === 'phrase'
      ? ''
      : phrase
          .replace(/ (?:of|in|at|for) #$|#/, '')
          .replace('  ', ' ')
          .trim();
  return (
    SETTING_LABELS[name] ??
    capitalize(
      /^(?!per )[a-z]/i.test(words) ? words : name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`),
    )
  );
}

interface InspectorFieldProps {
  readonly label: string;
  readonly value: string;
  readonly hint?: string;
  readonly placeholder?: string;
  /** The id of a list of suggestions. */
  readonly datalistId?: string;
  /** Turns the field into a checkbox or a menu, depending on the type. */
  readonly param?: ComponentSetting<unknown>['param'];
  /** Called on Enter or blur. If it throws, the field shows the error and keeps what was typed. */
  onCommit(value: string): void;
}

function Field({ label, value, hint, placeholder, datalistId, param, onCommit }: InspectorFieldProps) {
  const id = useId();
  const [typed, setTyped] = useState<string>();
  const [error, setError] = useState('');
  const commit = (input: string | undefined) => {
    try {
      if (input !== undefined && input !== value) onCommit(input);
      setTyped(undefined);
      setError('');
    } catch (reason) {
      setError(getErrorText(reason));
    }
  };
  const shared = { id, 'aria-describedby': `${id}-note`, 'aria-invalid': error !== '' };
  return (
    <div className={param?.type === 'flag' ? 'field flag' : 'field'}>
      <label htmlFor={id}>{label}</label>
      {param?.type === 'flag' ? (
        <input
          {...shared}
          type="checkbox"
          checked={value === 'on'}
          onChange={(event) => commit(event.target.checked ? 'on' : '')}
        />
      ) : param?.type === 'choice' ? (
        <select {...shared} value={value} onChange={(event) => commit(event.target.value)}>
          <option value="">{placeholder}</option>
          {param.choices?.map((choice) => (
            <option key={choice}>{formatDesignSettingValue(param, choice)}</option>
          ))}
        </select>
      ) : (
        <input
          {...shared}
          value={typed ?? value}
          placeholder={placeholder}
          list={datalistId}
          autoComplete="off"
          spellCheck={false}
          maxLength={200}
          onChange={(event) => setTyped(event.target.value)}
          onBlur={() => commit(typed)}
          onKeyDown={({ key }) => {
            if (key === 'Enter' || key === 'Escape') commit(key === 'Enter' ? typed : undefined);
          }}
        />
      )}
      <p id={`${id}-note`} className={error ? 'error-text' : 'hint'} role={error ? 'alert' : undefined}>
        <InlineCode text={error || hint || ''} />
      </p>
    </div>
  );
}

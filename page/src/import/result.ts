/** What the page uses of `import --json`. Dates, times and texts are ready to show, in the zone. */
import type { Recommendation } from '../program/result';
import type { Design } from '../state/scenario';

export interface LogRecord {
    readonly date: string | null;
    readonly time: string | null;
    readonly node: string | null;
    readonly nodeBasis: 'stated' | 'derived' | 'unknown';
    readonly file: string;
    readonly line: number;
    readonly text: string;
    readonly original: string | null;
    readonly repeatsText?: string | null;
}

export interface LogFile {
    readonly name: string;
    readonly format: 'cluster-log' | 'errorlog' | 'events' | 'configuration' | 'other';
    readonly node: string | null;
    readonly periodText: string | null;
    readonly offsetText: string | null;
    readonly records: number;
    readonly recognised: number;
}

export interface Interruption {
    readonly label: string;
    readonly beginText: string;
    readonly endText: string;
    readonly lengthText: string;
    readonly ownersText: string | null;
}

export interface IncidentRow {
    readonly number: number;
    readonly date: string;
    readonly time: string;
    readonly title: string;
    readonly interruptionText: string | null;
}

export interface Replay {
    readonly headline: string;
    readonly sentence: string | null;
    readonly stepsText: string;
    readonly milestones: readonly {
        readonly text: string;
        readonly loggedText: string;
        readonly simulatedText: string;
        readonly verdictText: string;
    }[];
    readonly milestonesText: string;
    readonly outagesText: string;
    readonly readings: readonly { readonly text: string; readonly fitText: string }[];
    readonly recommendations?: readonly Recommendation[];
    readonly remediesText: string | null;
    readonly assumptions: readonly string[];
}

export interface Incident extends IncidentRow {
    readonly zone: string;
    readonly headline: string;
    readonly sentence: string | null;
    readonly whenText: string;
    readonly rolesText: string | null;
    readonly interruptions: readonly Interruption[];
    readonly interruptionsOmitted: number;
    readonly causes: readonly LogRecord[];
    readonly causeText: string | null;
    readonly steps: readonly LogRecord[];
    readonly stepsText: string | null;
    readonly seen: readonly string[];
    readonly derived: readonly string[];
    readonly unknown: readonly string[];
    readonly disagreements: readonly {
        readonly text: string;
        readonly one: LogRecord;
        readonly other: LogRecord;
    }[];
    readonly records: readonly LogRecord[];
    readonly recordsOmitted: number;
    readonly files: readonly LogFile[];
    readonly rules: { readonly text: string } | null;
    readonly limitations: readonly string[];
    readonly replay?: Replay;
}

export interface ImportedDesign {
    readonly cluster: string;
    readonly text: string;
    readonly facts: readonly string[];
    readonly notes: readonly {
        readonly type: 'attention' | 'failed-step' | 'left-out' | 'assumed' | 'measured';
        readonly text: string;
    }[];
    readonly content: Design;
}

export interface Duration {
    readonly text: string;
    readonly count: number;
    readonly medianText: string;
    readonly rangeText: string | null;
}

export interface Result {
    readonly zone: string;
    readonly headline: string;
    readonly design: ImportedDesign | null;
    readonly noDesign: string | null;
    readonly durations: readonly Duration[];
    readonly durationsOmitted: number;
    readonly incidents: readonly IncidentRow[];
    readonly incidentsOmitted: number;
    readonly mostSevere: number | null;
    readonly notes: readonly string[];
    readonly files: readonly LogFile[];
    readonly problems: readonly { readonly files: readonly string[]; readonly text: string }[];
    readonly undated: readonly LogRecord[];
    readonly incident: Incident | null;
}

import type { Program } from './program/program';
import type { Scenario } from './state/scenario';

/** What each tab gets. */
export interface View {
    readonly program: Program;
    readonly scenario: Scenario;
    /** What "Undo" leads back to, the latest last. */
    readonly past: readonly Scenario[];
    /** One step of undo and redo. A function gets the scenario as it is by then. */
    readonly change: (next: Scenario | ((now: Scenario) => Scenario)) => void;
}

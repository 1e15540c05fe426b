/**
 * Keeps the user's files for a reload, in the browser's IndexedDB: they are too large for the
 * storage of `saved.ts`. Browsers can refuse it; nothing is kept then.
 */
const STORE = 'files';

function done<Result>(request: IDBRequest<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
        request.onsuccess = () => {
            resolve(request.result);
        };
        request.onerror = () => {
            reject(request.error ?? new Error());
        };
    });
}

let database: Promise<IDBDatabase> | undefined;
let last: Promise<unknown> = Promise.resolve();

async function store(mode: IDBTransactionMode): Promise<IDBObjectStore> {
    if (!database) {
        const request = indexedDB.open('clustersim-1');
        request.onupgradeneeded = () => request.result.createObjectStore(STORE);
        database = done(request);
    }
    return (await database).transaction(STORE, mode).objectStore(STORE);
}

/** In the order of the calls. Undefined if the browser refuses. */
function inTurn<Result>(action: () => Promise<Result>): Promise<Result | undefined> {
    const result = last.then(action).catch(() => undefined);
    last = result;
    return result;
}

/** The browser refuses to read a file that has changed on the disk, but not its copy. */
export async function copyOf(file: File): Promise<File> {
    return new File([await file.arrayBuffer()], file.name);
}

/** Replaces what is kept under `key`; without `make`, by nothing. True if the value is kept. */
export async function keep(key: string, make?: () => Promise<unknown>): Promise<boolean> {
    const isKept = await inTurn(async () => {
        await done((await store('readwrite')).delete(key));
        if (!make) {
            return false;
        }
        const value = await make();
        const { transaction } = (await store('readwrite')).put(value, key) as {
            transaction: IDBTransaction;
        };
        return new Promise<boolean>((resolve) => {
            transaction.oncomplete = transaction.onabort = ({ type }) => {
                resolve(type === 'complete');
            };
        });
    });
    return isKept ?? false;
}

export function kept(key: string): Promise<unknown> {
    return inTurn(async () => done<unknown>((await store('readonly')).get(key)));
}

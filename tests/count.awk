# Reads CTest's LastTest.log. Names what was skipped and what took longest, and counts Criterion's
# single tests, and every other check as one. The variable `elapsed` is the total time in seconds.
/^[0-9]+\/[0-9]+ Test: / { name = $3; good = bad = left = 0 }
/^SKIPPED: / { left++; print "skipped in " name ": " substr($0, 10) }
/^Test time = / { seconds[name] = $4 + 0 }
/Synthesis: Tested:/ {
    for (i = 1; i < NF; i++) {
        if ($i == "Passing:") good = $(i + 1)
        if ($i == "Failing:") bad = $(i + 1)
    }
}
/^Test (Passed|Pass Reason|Failed|Fail Reason)/ {
    if ($2 ~ /^Fail/ && bad == 0 && !left) bad = 1
    if ($2 ~ /^Pass/ && good == 0 && !left) good = 1
    passed += good; failed += bad; skipped += left
}
END {
    print "Slowest:"
    for (rank = 0; rank < 10; rank++) {
        slowest = ""
        for (name in seconds) if (slowest == "" || seconds[name] > seconds[slowest]) slowest = name
        if (slowest == "") break
        printf "%8.1f s  %s\n", seconds[slowest], slowest
        delete seconds[slowest]
    }
    printf "Total time, with the build: %d min %d s\n", elapsed / 60, elapsed % 60
    printf "%d passed, %d failed, %d skipped\n", passed, failed, skipped
}

# Reads CTest's LastTest.log. Names what was skipped, and counts Criterion's single tests, and every
# other check as one.
/^[0-9]+\/[0-9]+ Test: / { name = $3; good = bad = left = 0 }
/^SKIPPED: / { left++; print "skipped in " name ": " substr($0, 10) }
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
END { printf "%d passed, %d failed, %d skipped\n", passed, failed, skipped }
